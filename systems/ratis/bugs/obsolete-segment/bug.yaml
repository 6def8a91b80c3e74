title: A follower that is killed just after it installs a snapshot accepts no more entries
effect: outage
versions: [3.3.0]
found-by: report
upstream:
  status: reported
  searched: 2026-12-29
  links:
    RATIS-2507: https://github.com/apache/ratis/pull/1439
symptoms:
  - {finding: stuck-replica, faults: [snapshot-installed]}
  - {finding: no-recovery, faults: [snapshot-installed]}
  - {finding: failed-admin-operation, faults: [snapshot-installed]}
