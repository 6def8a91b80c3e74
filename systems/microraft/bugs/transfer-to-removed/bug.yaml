title: A leader can remove the target of a leadership transfer, and then throws
effect: crash
versions: ["0.9"]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2027-01-04
symptoms:
  - {finding: crash, within: 200ms}
