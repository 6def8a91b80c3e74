title: A new leader with a full log never commits
effect: outage
versions: ["0.9"]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: stuck-replica, set: {max-pending-entries: "10"}}
  - {finding: no-recovery, version: "0.9", set: {snapshot-threshold: "3", max-pending-entries: "10"}}
