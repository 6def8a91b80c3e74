title: A watch reports progress ahead of its events
effect: wrong-result
versions: [3.5.5]
found-by: report
upstream:
  status: fixed
  searched: 2026-12-29
  links:
    "#15220": https://github.com/etcd-io/etcd/issues/15220
