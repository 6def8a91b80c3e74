title: A removed node counts its own vote, and is elected without a majority
effect: none
versions: ["0.9"]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-31
symptoms:
  - {finding: election-safety, faults: [retire], within: 1s}
