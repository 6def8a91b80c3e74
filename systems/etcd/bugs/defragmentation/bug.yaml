title: A crash during defragmentation applies entries twice
effect: wrong-result
versions: [3.5.5]
found-by: report
upstream:
  status: fixed
  searched: 2026-12-29
  links:
    "#14685": https://github.com/etcd-io/etcd/issues/14685
