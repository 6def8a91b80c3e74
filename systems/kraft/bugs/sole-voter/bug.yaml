title: A sole voter commits before it flushes
effect: none
versions: [4.4.0]
needs: A single voter
found-by: reading
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: sole-voter-durability, set: {skip-flush: "false"}}
