title: A late last chunk makes a follower install a snapshot with a hole
effect: data-loss
versions: [0.9.26]
needs: a snapshot of three or more chunks
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-30
symptoms:
  - {finding: state-machine-safety, within: 1s}
