title: A deposed leader stops with a storage error when it starts to send a snapshot
effect: crash
versions: [0.9.24, 0.9.26]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-29
  links:
    "2ae45507": https://github.com/databendlabs/openraft/commit/2ae45507fe334f7ec8887972ad23e601da5c6e57
symptoms:
  - {finding: crash, at: "the library has stopped when Read Snapshot None", within: 1ms}
