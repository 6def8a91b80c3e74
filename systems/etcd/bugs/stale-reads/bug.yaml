title: A deposed leader serves stale linearizable reads
effect: stale-read
versions: [3.4.23]
found-by: report
upstream:
  status: fixed
  searched: 2026-12-28
  links:
    "#20418": https://github.com/etcd-io/etcd/issues/20418
symptoms:
  - {finding: stale-read, version: 3.4.23, faults: [latency, pause]}
