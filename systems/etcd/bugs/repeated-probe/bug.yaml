title: After a disk stall, a member is flooded with copies of the entries that it has missed
effect: outage
versions: [3.7.5]
found-by: run
upstream:
  status: no-report-found
  searched: 2027-01-09
symptoms:
  - {finding: stuck-replica, faults: [disk-stall]}
