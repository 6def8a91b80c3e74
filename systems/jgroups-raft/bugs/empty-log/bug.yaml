title: A power loss after a compaction empties the log
effect: data-loss
versions: [1.1.4.Final]
found-by: hunt
upstream:
  status: described
  searched: 2026-12-29
  links:
    code comment: https://github.com/jgroups-extras/jgroups-raft/blob/jgroups-raft-1.1.4.Final/src/org/jgroups/raft/filelog/FileStorage.java#L192
symptoms:
  - {finding: state-machine-safety, faults: [snapshot, power-loss]}
