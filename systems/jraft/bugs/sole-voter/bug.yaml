title: A sole voter fails to start after a pause
effect: crash
versions: [1.4.1]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: failed-restart, at: "becomeLeader: IllegalArgumentException Illegal state STATE_FOLLOWER"}
  - {finding: crash, at: "becomeLeader: IllegalArgumentException Illegal state STATE_FOLLOWER"}
