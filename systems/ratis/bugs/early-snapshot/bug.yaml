title: A snapshot that arrives while a group is being added makes its start fail
effect: crash
versions: [3.3.0]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2027-01-04
symptoms:
  - {finding: crash, within: 1s}
