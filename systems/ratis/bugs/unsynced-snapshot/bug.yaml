title: An installed snapshot is not synced, which prevents a restart
effect: crash
versions: [3.3.0]
found-by: reading
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: failed-restart, at: "KeyValues.load: EOFException", faults: [snapshot-installed]}
  - {finding: crash, at: "KeyValues.load: EOFException", faults: [snapshot-installed]}
