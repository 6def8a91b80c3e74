title: A truncation keeps one uncommitted write
effect: data-loss
versions: [3.10.0]
found-by: hunt
upstream:
  status: described
  searched: 2026-12-29
symptoms:
  - {finding: state-machine-safety}
