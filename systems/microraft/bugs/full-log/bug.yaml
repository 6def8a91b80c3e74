title: A new leader with a full log never commits
effect: outage
versions: ["0.9"]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: stuck-replica, version: "0.9"}
  - {finding: no-recovery, version: "0.9"}
  - {finding: failed-admin-operation, version: "0.9"}
  - {finding: node-report, version: "0.9", within: 1s}
