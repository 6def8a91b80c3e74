title: Over a slow link, a replica requests the same large messages again and again
effect: none
versions: [2.15.3]
needs: Large messages, and a link of about 10 Mbit/s
found-by: hunt
upstream:
  status: described
  searched: 2027-01-08
  links:
    PR 8523: https://github.com/nats-io/nats-server/pull/8523
symptoms:
  - {finding: stuck-replica, faults: [bandwidth]}
