title: A removed metadata leader keeps leading its streams, and refuses to read them
effect: outage
versions: [2.15.3]
needs: the removal of a running server
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: failed-admin-operation, version: 2.15.3, faults: [remove]}
  - {finding: no-recovery, version: 2.15.3, faults: [remove]}
