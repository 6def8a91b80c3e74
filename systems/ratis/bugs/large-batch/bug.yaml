title: Over Netty, a full batch never reaches a follower behind a slow link
effect: none
versions: [3.3.0]
needs: The Netty transport, and a link below 11 Mbit/s
found-by: run
upstream:
  status: no-report-found
  searched: 2027-01-08
symptoms:
  - {finding: stuck-replica, faults: [bandwidth], set: {transport: netty}}
