title: A leader rejects all membership changes after it has installed a snapshot
effect: none
versions: [0.15.0]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-28
  links:
    baa8f52: https://github.com/canonical/raft/commit/baa8f52
symptoms:
  - {finding: failed-admin-operation, set: {library: system}, faults: [snapshot-installed]}
