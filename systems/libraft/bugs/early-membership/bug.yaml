title: A new leader changes the voters before its first commit, and committed entries are lost
effect: data-loss
versions: [0.15.0, 0.18.1]
needs: four voters, or a larger even number
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-31
symptoms:
  - {finding: membership-overlap}
