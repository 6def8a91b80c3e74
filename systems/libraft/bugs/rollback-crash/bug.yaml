title: A node crashes when it rolls back a configuration after a snapshot
effect: crash
versions: [0.15.0]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-28
  links:
    baa8f52: https://github.com/canonical/raft/commit/baa8f52
symptoms:
  - {finding: crash, at: SIGSEGV, set: {library: system}, faults: [voters-changed, divergent-tail]}
