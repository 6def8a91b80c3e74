title: After a power loss, the commit index is behind the log, and nothing is applied
effect: outage
versions: [1.1.4.Final]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: stuck-replica, set: {max-log-size: "400"}, faults: [power-loss]}
  - {finding: stuck-replica, faults: [snapshot, power-loss]}
