title: A watch on a future revision gets earlier progress
effect: wrong-result
versions: [3.5.5]
found-by: report
upstream:
  status: fixed
  searched: 2026-12-29
  links:
    "#20221": https://github.com/etcd-io/etcd/issues/20221
