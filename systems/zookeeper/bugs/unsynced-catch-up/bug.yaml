title: A power loss removes the writes that a follower received after a truncation
effect: data-loss
versions: [3.9.3]
needs: "`snapshot.trust.empty=true`, in the only run that showed it"
found-by: hunt
upstream:
  status: described
  searched: 2026-12-29
  links:
    ZOOKEEPER-2872: https://github.com/apache/zookeeper/pull/333
symptoms:
  - {finding: diverged-replica, version: 3.9.3, faults: [power-loss]}
  - {finding: diverged-replica, version: 3.9.3, faults: [crash]}
