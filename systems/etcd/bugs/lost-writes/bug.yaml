title: A single-node cluster loses acknowledged writes
effect: data-loss
versions: [3.4.16, 3.5.0]
needs: A single member
found-by: report
upstream:
  status: fixed
  searched: 2026-12-28
  links:
    "#14370": https://github.com/etcd-io/etcd/issues/14370
symptoms:
  - {finding: stale-read, version: 3.4.16, faults: [disk-stall, power-loss]}
  - {finding: lost-write, version: 3.5.0}
  - {finding: stale-read, version: 3.5.0, faults: [power-loss, single-node]}
  - {finding: revision-conflict, version: 3.5.0, faults: [power-loss, single-node]}
  - {finding: inconsistent-history, version: 3.5.0, faults: [power-loss, single-node]}
