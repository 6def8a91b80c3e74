title: A sole voter reuses its term after a power loss
effect: data-loss
versions: [0.7.0]
needs: "`advance_append_async`"
found-by: reading
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: monotone-term, within: 1ms}
