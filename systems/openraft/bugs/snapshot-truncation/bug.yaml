title: A restarted node deletes committed membership changes before it installs a snapshot
effect: data-loss
# The benchmark uses the last one.
versions: [0.10.2, 0.9.26]
needs: no save_committed
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-30
symptoms:
  - {finding: crash, at: "truncate_logs: committed log should never be truncated", within: 1ms}
