title: A late flush of a truncated entry fails a debug assertion
effect: crash
versions: [0.10.2]
needs: debug assertions
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-31
symptoms:
  - {finding: crash, at: "has_log_id < openraft::core::raft_core::RaftCore::handle_local_io", within: 1ms}
