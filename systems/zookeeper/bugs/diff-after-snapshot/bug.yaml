title: A leader omits the writes that it received in a snapshot
effect: data-loss
versions: [3.10.0]
found-by: hunt
upstream:
  status: reported
  searched: 2026-12-29
  links:
    ZOOKEEPER-2846: https://github.com/apache/zookeeper/pull/314
symptoms:
  - {finding: diverged-replica, set: {commit-log-count: "10"}}
  - {finding: state-machine-safety, set: {commit-log-count: "10"}}
