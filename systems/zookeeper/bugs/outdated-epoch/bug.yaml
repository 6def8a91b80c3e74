title: A follower that is killed while it joins a leader does not start again
effect: crash
versions: [3.10.0]
found-by: hunt
upstream:
  status: reported
  searched: 2026-12-29
  links:
    ZOOKEEPER-2354: https://github.com/apache/zookeeper/pull/1109
symptoms:
  - {finding: failed-restart, at: "IOException The current epoch is older"}
  - {finding: crash, at: "IOException The current epoch is older"}
  - {finding: failed-restart, at: "IOException Found null"}
  - {finding: crash, at: "IOException Found null"}
