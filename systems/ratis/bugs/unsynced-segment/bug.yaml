title: A recovered segment is not synced, which prevents a restart
effect: crash
versions: [3.3.0]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: failed-restart, at: SegmentedRaftLogCache.validateAdding}
  - {finding: crash, at: SegmentedRaftLogCache.validateAdding}
  - {finding: failed-restart, at: "Read extra bytes after the terminator", faults: [kill, power-loss]}
  - {finding: crash, at: "Read extra bytes after the terminator", faults: [kill, power-loss]}
