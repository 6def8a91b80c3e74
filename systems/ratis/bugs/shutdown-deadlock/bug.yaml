title: A leader that removes itself while it sends a snapshot never finishes its shutdown
effect: outage
versions: [3.3.0]
found-by: hunt
upstream:
  status: reported
  searched: 2027-01-04
  links:
    RATIS-2162: https://github.com/apache/ratis/pull/1154
symptoms:
  - {finding: failed-admin-operation, faults: [remove], node: any}
  - {finding: stuck-replica, faults: [remove]}
