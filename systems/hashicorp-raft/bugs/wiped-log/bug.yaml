title: A late snapshot deletes acknowledged entries, and a committed write is lost
effect: data-loss
versions: [1.7.3]
needs: a MonotonicLogStore
found-by: hunt
upstream:
  status: reported
  searched: 2026-12-30
  links:
    "#697": https://github.com/hashicorp/raft/issues/697
symptoms:
  - {finding: log-durability, set: {monotonic-log: "true"}, within: 500ms}
  - {finding: commitment, set: {monotonic-log: "true"}, within: 500ms, node: any}
