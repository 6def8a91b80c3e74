title: A node of go-dqlite does not start again if it is killed during its first start
effect: crash
versions: [1.11.5]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-31
symptoms:
  - {finding: failed-restart, faults: [crash-point]}
