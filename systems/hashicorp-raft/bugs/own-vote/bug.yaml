title: VerifyLeader counts a leader that is no longer a voter
effect: stale-read
versions: [1.7.3]
found-by: reading
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: linearizable-reads, set: {reads: verify-leader}, within: 1s}
  - {finding: read-quorum, set: {reads: verify-leader}, within: 1s}
