title: A node leads the same term twice, and state machines diverge
effect: data-loss
versions: [3.7.0]
needs: AsyncStorageWrites
found-by: hunt
upstream:
  status: reported
  searched: 2026-12-29
  links:
    "#551": https://github.com/etcd-io/raft/issues/551
    "PR 550": https://github.com/etcd-io/raft/pull/550
symptoms:
  - {finding: vote-durability, set: {writes: async}}
