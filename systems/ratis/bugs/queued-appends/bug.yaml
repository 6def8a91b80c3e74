title: A follower stops when it appends queued entries after a snapshot
effect: crash
versions: [3.3.0]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: stuck-replica, faults: [snapshot-installed]}
  - {finding: no-recovery, faults: [snapshot-installed]}
