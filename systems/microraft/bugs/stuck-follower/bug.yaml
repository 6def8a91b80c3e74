title: A deposed leader with a fresh snapshot rejects all entries
effect: outage
versions: ["0.7"]
found-by: report
upstream:
  status: fixed
  searched: 2026-12-29
  links:
    PR 54: https://github.com/MicroRaft/MicroRaft/pull/54
symptoms:
  - {finding: stuck-replica, version: "0.7"}
  - {finding: no-recovery, version: "0.7"}
