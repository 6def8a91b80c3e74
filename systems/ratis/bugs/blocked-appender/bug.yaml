title: A failed snapshot transfer blocks replication to that follower for up to 48 seconds
effect: none
versions: [3.3.0]
needs: a snapshot of more than eight chunks
found-by: hunt
upstream:
  status: no-report-found
  searched: 2027-01-03
symptoms:
  - {finding: stuck-replica, set: {transport: grpc, snapshot-chunk: 64}}
