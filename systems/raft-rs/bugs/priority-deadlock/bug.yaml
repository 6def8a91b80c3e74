title: A node of higher priority that cannot win blocks every election
effect: outage
versions: [0.7.0]
needs: "`priority`"
found-by: reading
upstream:
  status: no-report-found
  searched: 2026-12-30
symptoms:
  - {finding: no-recovery, within: 8s}
