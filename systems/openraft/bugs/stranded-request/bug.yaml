title: A request to a deposed leader never returns if a snapshot replaces its entry
effect: none
versions: [0.9.26]
found-by: run
upstream:
  status: fixed
  searched: 2026-12-29
  links:
    "PR 1762": https://github.com/databendlabs/openraft/pull/1762
symptoms:
  - {finding: failed-admin-operation, within: 10s}
  - {finding: unanswered-request, within: 10s}
