title: A coordinator that installs a merged view twice stops merging, and a healthy node stays out
effect: none
versions: [1.1.4.Final]
found-by: run
upstream:
  status: no-report-found
  searched: 2027-01-09
symptoms:
  - {finding: stuck-replica, faults: [cut]}
