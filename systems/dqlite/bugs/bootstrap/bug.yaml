title: The first node never becomes the leader if it is killed during its bootstrap
effect: outage
versions: [1.11.1]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-31
symptoms:
  - {finding: no-recovery, faults: [crash-point]}
