title: A snapshot at commit index 0 hides all entries
effect: data-loss
versions: [1.1.4.Final]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: no-recovery, faults: [disk-stall, snapshot]}
