title: The last voter leads its predecessor's term
effect: none
versions: [0.15.0]
found-by: hunt
upstream:
  status: reported
  searched: 2026-12-29
  links:
    "#227": https://github.com/canonical/raft/issues/227
    "dqlite#689": https://github.com/canonical/dqlite/issues/689
symptoms:
  - {finding: election-safety, faults: [remove]}
  - {finding: log-matching, faults: [remove, power-loss]}
