title: A batch of large entries never reaches a follower behind a slow link
effect: outage
versions: [1.7.3]
needs: 64 entries that take longer to send than the timeout of the transport
found-by: run
upstream:
  status: no-report-found
  searched: 2027-01-08
