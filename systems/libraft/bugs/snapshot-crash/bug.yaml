title: A candidate acknowledges a snapshot to an invalid address
effect: crash
versions: [0.15.0]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-28
  links:
    "05746af": https://github.com/canonical/raft/commit/05746af
    "4fbd3c0": https://github.com/canonical/raft/commit/4fbd3c0
    "#343": https://github.com/canonical/raft/issues/343
symptoms:
  - {finding: crash, at: invalid server ID, set: {library: system}, faults: [snapshot-installed]}
