title: A removed leader fails a debug assertion
effect: none
versions: [0.9.25, 0.9.26]
needs: debug assertions
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-29
  links:
    "#2169": https://github.com/databendlabs/openraft/issues/2169
    "PR 2196": https://github.com/databendlabs/openraft/pull/2196
symptoms:
  - {finding: crash, at: "Only leader is allowed to call update_effective_membership", within: 1ms}
