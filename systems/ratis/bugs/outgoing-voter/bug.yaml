title: A server stops voting before its removal is committed
effect: outage
versions: [3.3.0]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-30
symptoms:
  - {finding: no-recovery, faults: [remove]}
