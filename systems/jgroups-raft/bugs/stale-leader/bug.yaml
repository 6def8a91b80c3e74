title: A deposed leader keeps leading after a merge, and nothing commits
effect: outage
versions: [1.1.4.Final]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: no-recovery, faults: [two-leaders]}
