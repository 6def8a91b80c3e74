title: A voter with a higher priority and a worse log blocks every election
effect: outage
versions: [0.7.0]
needs: "`priority`"
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-30
symptoms:
  - {finding: no-recovery, within: 12s}
