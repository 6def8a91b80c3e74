title: A snapshot after a manual purge fails a debug assertion
effect: none
versions: [0.9.26]
needs: debug assertions
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: crash, at: "schedule_policy_based_purge: assertion failed self state purge_upto", within: 1ms}
