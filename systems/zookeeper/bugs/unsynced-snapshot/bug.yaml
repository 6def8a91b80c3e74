title: A new server does not start after a power loss
effect: crash
versions: [3.10.0]
found-by: hunt
upstream:
  status: described
  searched: 2026-12-29
  links:
    determinismo: https://github.com/pfeodrippe/determinismo/blob/12e1b6d58c850b14cf6fc260794b69bb6bf68955/examples/zookeeper/README.md
    ZOOKEEPER-3220: https://issues.apache.org/jira/browse/ZOOKEEPER-3220
symptoms:
  - {finding: failed-restart, at: "IOException No snapshot found"}
  - {finding: crash, at: "IOException No snapshot found"}
