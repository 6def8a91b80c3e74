title: A transaction that reads a compacted revision fails on only one member
effect: data-loss
versions: [3.5.5, 3.6.18]
found-by: report
upstream:
  status: fixed
  searched: 2026-12-29
  links:
    "#18667": https://github.com/etcd-io/etcd/issues/18667
