title: A power loss after a snapshot silently drops committed writes
effect: data-loss
versions: [3.6.18, 3.7.5]
found-by: hunt
upstream:
  status: reported
  searched: 2026-12-29
  links:
    "#22498": https://github.com/etcd-io/etcd/issues/22498
    PR 22499: https://github.com/etcd-io/etcd/pull/22499
    PR 22518: https://github.com/etcd-io/etcd/pull/22518
    determinismo: https://github.com/pfeodrippe/determinismo/blob/9f400981d572c3ca49f35d20dbb43debc66585b7/examples/etcd/README.md
symptoms:
  - {finding: diverged-replica, faults: [power-loss]}
  - {finding: lost-write, faults: [power-loss]}
  - {finding: stale-read, faults: [power-loss]}
  - {finding: revision-conflict, faults: [power-loss]}
