title: Requests for a snapshot at an uncommitted index block all commits
effect: outage
versions: [0.7.0]
needs: "`request_snapshot`"
found-by: hunt
upstream:
  status: reported
  searched: 2026-12-30
  links:
    "in part #498": https://github.com/tikv/raft-rs/issues/498
symptoms:
  - {finding: no-recovery, set: {request-snapshots: "true"}, within: 8s}
  - {finding: stuck-replica, set: {request-snapshots: "true"}, within: 8s, node: any}
