title: A follower with conflicting entries takes seconds per entry to catch up
effect: outage
versions: [3.3.0]
found-by: hunt
upstream:
  status: described
  searched: 2026-12-28
  links:
    RATIS-1945: https://issues.apache.org/jira/browse/RATIS-1945
symptoms:
  - {finding: stuck-replica, faults: [divergent-tail], set: {transport: grpc}}
  - {finding: no-recovery, faults: [divergent-tail], set: {transport: grpc}}
