title: A crash between the entries and the hard state lets old voters elect a second leader
effect: data-loss
versions: [0.7.0]
needs: entries and the hard state in separate writes
found-by: hunt
upstream:
  status: described
  searched: 2027-01-01
  links:
    "etcd#7625": https://github.com/etcd-io/etcd/issues/7625
symptoms:
  - {finding: membership-overlap, set: {atomic-writes: "false"}, within: 2s}
