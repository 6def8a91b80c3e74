title: A follower that abandons a transfer deletes its own snapshot from the store
effect: none
versions: ["0.9"]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2027-01-04
symptoms:
  - {finding: stored-snapshot, within: 10ms}
