title: A restarted node keeps a configuration whose entry is overwritten
effect: none
versions: [0.15.0]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-31
  links:
    baa8f52: https://github.com/canonical/raft/commit/baa8f52
symptoms:
  - {finding: current-voters, set: {library: system}, faults: [truncation]}
