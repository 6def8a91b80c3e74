title: An empty snapshot prevents a restart after a power loss
effect: crash
versions: [1.1.4.Final]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-28
  links:
    e628b7d: https://github.com/jgroups-extras/jgroups-raft/commit/e628b7d
symptoms:
  - {finding: failed-restart, at: PersistentState.readFrom}
  - {finding: crash, at: PersistentState.readFrom}
