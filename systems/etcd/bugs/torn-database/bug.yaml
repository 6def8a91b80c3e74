title: A new member does not start after the first write to its database is torn
effect: crash
versions: [3.7.5]
found-by: report
upstream:
  status: reported
  searched: 2026-12-31
  links:
    "#16596": https://github.com/etcd-io/etcd/issues/16596
symptoms:
  - {finding: failed-restart, at: "fatal error fault", faults: [crash-point, power-loss]}
  - {finding: failed-restart, at: "failed to open database", faults: [crash-point, power-loss]}
