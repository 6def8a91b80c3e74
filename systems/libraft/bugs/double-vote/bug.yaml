title: A node votes twice in a term during a leadership transfer
effect: none
versions: [0.15.0]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-28
  links:
    ad19f79a: https://github.com/cowsql/raft/commit/ad19f79a
symptoms:
  - {finding: vote-durability, set: {library: system}, faults: [transfer]}
