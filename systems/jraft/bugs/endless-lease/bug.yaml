title: A sole voter that steps down while it adds a peer never campaigns again
effect: outage
versions: [1.4.1]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-30
symptoms:
  - {finding: no-recovery, faults: [remove]}
