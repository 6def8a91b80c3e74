title: A snapshot that arrives while a group is being added makes its start fail
effect: crash
versions: [3.3.0]
needs: our fix of outgoing-voter
found-by: hunt
upstream:
  status: no-report-found
  searched: 2027-01-04
symptoms:
  - {finding: crash, within: 1s}
