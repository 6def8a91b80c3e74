title: Installing a snapshot keeps conflicting log entries
effect: none
versions: ["0.7"]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-28
symptoms:
  - {finding: log-matching, version: "0.7"}
