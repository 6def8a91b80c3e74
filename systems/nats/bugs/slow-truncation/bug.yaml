title: A deposed leader takes up to two seconds to discard each of its uncommitted entries
effect: none
versions: [2.15.3]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2027-01-09
symptoms:
  - {finding: stuck-replica, faults: [isolate]}
