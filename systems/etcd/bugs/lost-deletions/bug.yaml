title: A watch misses a delete event
effect: wrong-result
versions: [3.5.5]
found-by: report
upstream:
  status: fixed
  searched: 2026-12-28
  links:
    "#18089": https://github.com/etcd-io/etcd/issues/18089
symptoms:
  - {finding: missed-event, version: 3.5.5}
