title: A node that missed its re-addition does not vote, and no leader is elected
effect: outage
versions: [1.1.4.Final]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-31
symptoms:
  - {finding: no-recovery, faults: [remove]}
