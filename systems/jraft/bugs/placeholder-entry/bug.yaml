title: A node that restarts after a snapshot has replaced its log stops
effect: crash
versions: [1.4.1]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2027-01-08
symptoms:
  - {finding: stuck-replica}
