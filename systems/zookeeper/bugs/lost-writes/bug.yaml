title: Servers miss committed writes after several elections
effect: data-loss
versions: [3.9.3]
found-by: report
upstream:
  status: fixed
  searched: 2026-12-28
  links:
    ZOOKEEPER-4925: https://issues.apache.org/jira/browse/ZOOKEEPER-4925
symptoms:
  - {finding: stale-read, version: 3.9.3, set: {reads: linearizable}}
