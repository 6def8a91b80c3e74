title: A configuration change is applied on top of a newer snapshot
effect: crash
versions: [3.7.0]
found-by: hunt
upstream:
  status: reported
  searched: 2026-12-29
  links:
    "etcd#11510": https://github.com/etcd-io/etcd/issues/11510
symptoms:
  - {finding: crash, at: ApplyConfChange, within: 2s}
  - {finding: current-voters, within: 5s}
