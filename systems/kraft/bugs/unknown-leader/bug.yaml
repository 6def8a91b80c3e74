title: A node crashes when a leader that is not among its voters resigns
effect: crash
versions: [4.4.0]
needs: kraft.version=1
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: crash, at: "maybeTransition: IllegalArgumentException Unknown leader endpoints", set: {dynamic-quorum: "true"}}
