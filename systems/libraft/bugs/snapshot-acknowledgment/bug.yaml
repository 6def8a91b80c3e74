title: A follower acknowledges a snapshot that it has not stored
effect: none
versions: [0.15.0]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-28
  links:
    e514f78f: https://github.com/cowsql/raft/commit/e514f78f
symptoms:
  - {finding: log-durability, set: {library: system}}
