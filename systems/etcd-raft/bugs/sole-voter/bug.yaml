title: A restarted sole voter serves stale reads
effect: stale-read
versions: [3.7.0]
found-by: reading
upstream:
  status: fixed
  searched: 2026-12-29
  links:
    "PR 105": https://github.com/etcd-io/raft/pull/105
    "PR 535": https://github.com/etcd-io/raft/pull/535
symptoms:
  - {finding: linearizable-reads, within: 500ms}
