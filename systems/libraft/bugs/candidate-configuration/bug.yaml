title: A follower that becomes a candidate during a write ignores the configuration that it is writing
effect: none
versions: [0.15.0]
found-by: hunt
upstream:
  status: fixed
  searched: 2027-01-04
  links:
    "634cb11": https://github.com/canonical/raft/commit/634cb11
    f65b6e7: https://github.com/canonical/raft/commit/f65b6e7
symptoms:
  - {finding: current-voters, set: {library: system}, faults: [remove]}
