title: A new leader skips joint consensus, and cannot add the removed server again
effect: outage
versions: [3.3.0]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-30
symptoms:
  - {finding: failed-admin-operation, faults: [remove]}
