title: A voter that missed a promotion blocks every election
effect: outage
versions: [1.7.3]
found-by: hunt
upstream:
  status: described
  searched: 2026-12-30
  links:
    prince776: https://github.com/prince776/raft/blob/e505a410853218349af47b724698252b3be04bda/DST.md
symptoms:
  - {finding: no-recovery, within: 2s}
