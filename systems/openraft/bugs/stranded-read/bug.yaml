title: A read on a deposed leader does not return until enough further writes arrive
effect: none
versions: [0.9.26]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-30
symptoms:
  - {finding: unanswered-request, set: {reads: index}, within: 10s}
