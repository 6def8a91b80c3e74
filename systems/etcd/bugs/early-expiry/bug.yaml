title: A paused leader revokes leases that its successor has renewed
effect: wrong-result
versions: [3.7.5]
found-by: run
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: early-expiry, faults: [pause]}
