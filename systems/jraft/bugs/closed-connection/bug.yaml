title: A follower is blocked for 15 seconds after its leader dies
effect: outage
versions: [1.4.1]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: stuck-replica, faults: [pause, kill]}
  - {finding: no-recovery, faults: [pause, kill]}
