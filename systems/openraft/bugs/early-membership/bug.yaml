title: A new leader leaves a joint configuration before its first commit, and the cluster splits
effect: data-loss
versions: [0.9.26]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-30
  links:
    "#2051": https://github.com/databendlabs/openraft/pull/2051
symptoms:
  - {finding: membership-overlap, within: 2s}
  - {finding: leader-completeness, within: 5s, node: any}
