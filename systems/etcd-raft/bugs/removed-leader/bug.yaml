title: A removed leader serves stale reads
effect: stale-read
versions: [3.7.0]
found-by: reading
upstream:
  status: fixed
  searched: 2026-12-29
  links:
    "#534": https://github.com/etcd-io/raft/issues/534
    "PR 536": https://github.com/etcd-io/raft/pull/536
symptoms:
  - {finding: linearizable-reads, within: 500ms}
  - {finding: read-quorum, within: 500ms}
