title: Nodes panic when a joint configuration is left automatically
effect: crash
versions: [3.4.23]
needs: joint consensus that is left automatically
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-29
  links:
    "etcd#12582": https://github.com/etcd-io/etcd/issues/12582
