title: A server keeps writes that were never committed
effect: data-loss
versions: [3.9.3, 3.10.0]
found-by: hunt
upstream:
  status: reported
  searched: 2026-12-28
  links:
    ZOOKEEPER-1549: https://issues.apache.org/jira/browse/ZOOKEEPER-1549
symptoms:
  - {finding: diverged-replica, faults: [disk-stall, kill]}
  - {finding: state-machine-safety, faults: [disk-stall, kill]}
