title: An unsynced vote prevents a restart after a power loss
effect: crash
versions: [1.1.4.Final]
found-by: report
upstream:
  status: fixed
  searched: 2026-12-28
  links:
    "4c6961f": https://github.com/jgroups-extras/jgroups-raft/commit/4c6961f
symptoms:
  - {finding: failed-restart, at: getVotedFor, faults: [power-loss]}
  - {finding: crash, at: getVotedFor, faults: [power-loss]}
  - {finding: election-safety, set: {file-system: ext4}, faults: [power-loss]}
