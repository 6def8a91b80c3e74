title: Two healthy nodes of three reject each other's pre-votes forever
effect: outage
versions: ["0.7", "0.9"]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: no-recovery, within: 2s}
