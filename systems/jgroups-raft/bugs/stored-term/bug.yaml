title: The stored term decreases, and a term has two leaders
effect: data-loss
versions: [1.1.4.Final]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: election-safety, faults: [kill]}
