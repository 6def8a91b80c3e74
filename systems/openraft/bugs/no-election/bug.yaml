title: No leader after an unreplicated self-removal
effect: outage
versions: [0.9.26]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-29
  links:
    "#2091": https://github.com/databendlabs/openraft/issues/2091
    "PR 2098": https://github.com/databendlabs/openraft/pull/2098
symptoms:
  - {finding: no-recovery, within: 10s}
