title: No leader can be elected after a leader fails while it removes itself
effect: outage
versions: [1.4.1]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2027-01-04
symptoms:
  - {finding: no-recovery, faults: [remove], within: 1s, node: any}
