title: The first events of a watch can lack their previous values
effect: wrong-result
versions: [3.7.5]
found-by: run
upstream:
  status: described
  searched: 2026-12-29
  links:
    etcd-grove: https://github.com/mit-pdos/etcd-grove/blob/c8d879813fc268c331516151dd65a32dddbdf16b/issues/etcd-watch-prevkv-before-created.md
symptoms:
  - {finding: incomplete-event}
