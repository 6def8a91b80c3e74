title: A manual snapshot corrupts the in-memory log, and the leader stops replicating
effect: outage
versions: ["0.7", "0.9"]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: no-recovery}
  - {finding: stuck-replica}
  - {finding: failed-admin-operation}
  - {finding: crash, at: "RaftNodeImpl.sendAppendEntriesRequest"}
