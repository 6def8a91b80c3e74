title: A snapshot contains an uncommitted configuration
effect: none
versions: [0.15.0]
found-by: hunt
upstream:
  status: fixed
  searched: 2027-01-04
  links:
    baa8f52: https://github.com/canonical/raft/commit/baa8f52
symptoms:
  - {finding: snapshot-configuration, set: {library: system}}
