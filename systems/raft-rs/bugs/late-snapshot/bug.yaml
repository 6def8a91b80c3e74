title: A late snapshot erases committed entries on a follower that has requested one
effect: data-loss
versions: [0.7.0]
needs: "`request_snapshot`"
found-by: reading
upstream:
  status: no-report-found
  searched: 2026-12-30
symptoms:
  - {finding: log-durability, set: {request-snapshots: "true"}, within: 1s}
