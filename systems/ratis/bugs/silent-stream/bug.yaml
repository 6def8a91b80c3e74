title: Replication to a follower stops if it loses power at the end of a snapshot transfer
effect: outage
versions: [3.3.0]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2027-01-04
symptoms:
  - {finding: stuck-replica, set: {transport: grpc}, within: 1s, node: any}
  - {finding: failed-admin-operation, set: {transport: grpc}, within: 1s, node: any}
