title: A candidate that has installed a snapshot denies all pre-votes after its leader fails
effect: outage
versions: [1.7.3]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: no-recovery, set: {pre-vote: "true"}, within: 2s}
