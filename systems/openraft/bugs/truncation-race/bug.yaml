title: A deposed leader sends its successor's entries after its own, and logs diverge
effect: data-loss
versions: [0.9.26]
found-by: reading
upstream:
  status: reported
  searched: 2026-12-29
  links:
    "#1077": https://github.com/databendlabs/openraft/issues/1077
symptoms:
  - {finding: log-matching, within: 2s, node: any}
  - {finding: log-durability, within: 2s, node: any}
