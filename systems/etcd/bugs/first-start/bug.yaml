title: A single member never serves if it is killed during its first start
effect: outage
versions: [3.7.5]
needs: A single member
found-by: report
upstream:
  status: reported
  searched: 2026-12-31
  links:
    "#12578": https://github.com/etcd-io/etcd/issues/12578
symptoms:
  - {finding: no-recovery, faults: [crash-point, single-node]}
