title: A leader commits an entry that only it has stored
effect: none
versions: [0.15.0]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-28
  links:
    "66ed6afd": https://github.com/cowsql/raft/commit/66ed6afd
    "446f8d21": https://github.com/cowsql/raft/commit/446f8d21
symptoms:
  - {finding: commitment, set: {library: system}}
