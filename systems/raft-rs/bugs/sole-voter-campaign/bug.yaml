title: A sole voter panics if it campaigns during a write
effect: crash
versions: [0.7.0]
needs: "`advance_append_async`"
found-by: reading
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: crash, at: become_leader, within: 1ms}
  - {finding: crash, at: "RawNode::ready", set: {request-snapshots: "true"}, within: 1ms}
