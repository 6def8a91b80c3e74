title: A leader abandons a snapshot transfer, and stops replicating to that follower
effect: outage
versions: [1.3.14, 1.4.1]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: stuck-replica, set: {snapshot-interval: 1}}
  - {finding: stuck-replica, faults: [snapshot]}
