title: A leader fails a debug assertion if an append to an empty log makes no progress
effect: crash
versions: [0.9.26]
needs: "`PartialSuccess`, debug assertions"
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-30
  links:
    db86423a: https://github.com/databendlabs/openraft/commit/db86423a15b6b0f60929cc50d0376ee11816b28e
symptoms:
  - {finding: crash, at: "valid update can never set matching to None", within: 1ms}
