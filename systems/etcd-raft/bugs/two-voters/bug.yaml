title: No leader is elected if only the removed voters know that their removal is committed
effect: outage
versions: [3.7.0]
needs: joint consensus, or a removal from two voters
found-by: hunt
upstream:
  status: reported
  searched: 2026-12-29
  links:
    "etcd#12359 (probably)": https://github.com/etcd-io/etcd/issues/12359
    "etcd PR 12435": https://github.com/etcd-io/etcd/pull/12435
symptoms:
  - {finding: no-recovery, within: 2s}
