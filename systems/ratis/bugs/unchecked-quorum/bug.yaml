title: A busy leader never notices that it has lost its majority
effect: outage
versions: [3.3.0]
found-by: run
upstream:
  status: no-report-found
  searched: 2027-01-09
symptoms:
  - {finding: no-recovery, faults: [cut]}
