title: A follower panics if its timer expires during a snapshot write
effect: crash
versions: [0.7.0]
needs: "`advance_append_async`"
found-by: reading
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: crash, at: unexpected error getting unapplied entries, within: 1ms}
