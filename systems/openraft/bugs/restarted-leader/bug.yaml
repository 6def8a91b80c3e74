title: A restarted leader serves stale reads
effect: stale-read
versions: [0.9.25, 0.9.26]
found-by: hunt
upstream:
  status: reported
  searched: 2026-12-29
  links:
    "#1511": https://github.com/databendlabs/openraft/issues/1511
    "#2167": https://github.com/databendlabs/openraft/issues/2167
symptoms:
  - {finding: linearizable-reads, set: {reads: index}, within: 500ms}
