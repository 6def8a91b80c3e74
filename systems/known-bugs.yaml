# Hunts for published bugs in real systems:
#
#   sudo ./labrys suite run systems/known-bugs.yaml
#
# The suite passes only if a violation is found in every system, so the affected versions must be
# installed. Remove the entries for systems that you do not have. Root is needed for power loss.
suite: known-bugs
budget: 2h
faults: [hunt]
canaries: no
systems:
  # etcd#20418, before 3.4.42 and 3.5.28: stale reads from a deposed leader (etcd/stale-reads).
  - {system: etcd, set: {version: 3.5.21}, nodes: 3, expect: [stale-read]}
  # etcd#14370, before 3.4.21 and 3.5.5: a single node loses acknowledged writes (etcd/lost-writes).
  - {system: etcd, set: {version: 3.5.0}, nodes: 1, expect: [lost-write]}
  # etcd#18089, before 3.4.34 and 3.5.16: a watch misses a deletion (etcd/lost-deletions).
  - {system: etcd, set: {version: 3.5.15}, nodes: 3, expect: [missed-event]}
  # nats-server#7564, default settings: power loss drops acknowledged messages (nats/lost-streams).
  - {system: nats, nodes: 3, set: {sync-interval: 2m, damaged-files: false}, expect: violation}
  # Ratis 3.3.0, no known fix: a server forgets its vote after a power loss (ratis/lost-votes).
  - {system: ratis, nodes: 3, set: {library: 3.3.0}, expect: violation}
  # ZOOKEEPER-4925, fixed in 3.9.4: servers miss committed writes (zookeeper/lost-writes).
  - {system: zookeeper, nodes: 5, set: {version: 3.9.3, trust-empty-snapshot: true}, expect: violation}
