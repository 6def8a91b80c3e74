title: A follower's commit index decreases
effect: none
versions: ["0.7"]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-28
symptoms:
  - {finding: monotone-commit-index, version: "0.7"}
