title: A leader panics after it removes itself
effect: crash
versions: [0.7.0]
found-by: reading
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: crash, at: called Option unwrap on None value, within: 1ms}
