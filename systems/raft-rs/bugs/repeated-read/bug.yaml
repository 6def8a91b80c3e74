title: A repeated read request releases a stale read
effect: stale-read
versions: [0.7.0]
found-by: reading
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: linearizable-reads, within: 100ms}
  - {finding: linearizable-reads, set: {apply-delay-ms: 200}, within: 400ms}
  - {finding: linearizable-reads, set: {follower-reads: "true"}, within: 100ms, node: any}
  - {finding: read-quorum, within: 400ms}
