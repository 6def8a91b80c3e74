title: VerifyLeader counts non-voters
effect: stale-read
versions: [1.7.3]
found-by: reading
upstream:
  status: reported
  searched: 2026-12-29
  links:
    "#725": https://github.com/hashicorp/raft/issues/725
symptoms:
  - {finding: linearizable-reads, set: {reads: verify-leader}, within: 1s}
  - {finding: read-quorum, set: {reads: verify-leader}, within: 1s}
