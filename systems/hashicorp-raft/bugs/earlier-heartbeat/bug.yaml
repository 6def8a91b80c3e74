title: VerifyLeader counts a heartbeat from before the call
effect: stale-read
versions: [1.7.3]
found-by: reading
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: linearizable-reads, set: {reads: verify-leader}, within: 500ms}
  - {finding: read-quorum, set: {reads: verify-leader}, within: 500ms}
