title: A queue never gets a leader if its first election is interrupted
effect: outage
versions: [4.2.5]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
