title: go-dqlite can execute a statement twice if the leader steps down
effect: wrong-result
versions: [1.11.5]
needs: a statement outside a transaction, through database/sql
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-31
