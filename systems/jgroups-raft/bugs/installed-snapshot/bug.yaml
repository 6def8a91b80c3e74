title: A restart after an installed snapshot empties the log
effect: data-loss
versions: [1.1.4.Final]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-28
  links:
    eb497e5: https://github.com/jgroups-extras/jgroups-raft/commit/eb497e5
symptoms:
  - {finding: state-machine-safety, faults: [snapshot, kill]}
