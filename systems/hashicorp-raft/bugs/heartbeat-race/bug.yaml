title: A heartbeat changes the term while the main loop uses it
effect: data-loss
versions: [1.7.3]
found-by: report
upstream:
  status: reported
  searched: 2026-12-29
  links:
    "#695": https://github.com/hashicorp/raft/issues/695
    PR 701: https://github.com/hashicorp/raft/pull/701
symptoms:
  - {finding: monotone-term, set: {heartbeat-fast-path: "true"}, within: 2s}
  - {finding: election-safety, set: {heartbeat-fast-path: "true"}, within: 500ms}
  - {finding: log-matching, set: {heartbeat-fast-path: "true"}, within: 1s}
