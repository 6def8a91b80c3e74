# See docs/reference/systems.md.
name: etcd-raft
description: the Raft library of etcd, in simulation
library:
  name: go.etcd.io/raft/v3
  versions: ["3.6", "3.7"]
# The exceptions only raise errors of the library.
adapter-functions: 'main\.(?!check\(|logger\.)'
needs:
  go: "install Go 1.27 or later; see https://go.dev/dl"
build: [sh, "{here}/build.sh", "{library}", "{coverage}", "{patches}"]
driver: adapter
simulate: "{build}/node"
environment:
  GOCOVERDIR: "{build}"
coverage:
  report: [sh, "{here}/../_build/go-module/coverage.sh", go.etcd.io/raft/v3, "{report}"]
election-timeout: 200ms
# The default recovery bound applies: the longest timer is the adapter's maxReadTicks, or 1 s.

status: true
workload: cas-register
settings:
  log-level: {default: info, values: [info, debug]}
  library: 3.7.0
  pre-vote: {default: "true", type: per-node}
  check-quorum: "true"
  max-message-size: {default: 1048576, type: per-node}
  max-inflight: 256
  max-inflight-bytes: 1048576
  max-committed-size: 1048576
  max-uncommitted-size: 1048576
  # Without this, the adapter makes a removed leader hand over after 400 ms.
  step-down-on-removal: "false"
  # During a sync, the node is blocking; overlapping, which steps the library as raft.Node does; or
  # async, with AsyncStorageWrites.
  writes: blocking
  # With async, the longest time until committed entries are applied.
  apply-delay-ms: {default: 1, type: per-node}
  # Sometimes take no Ready until the next tick, so that one covers many inputs.
  busy-ticks: "false"
  # Send on ordered connections, report peers as unreachable, and forward proposals.
  streams: "false"
  # Repeat an unanswered ReadIndex with the same context.
  retry-reads: "false"
  snapshot-entries: {default: 1000, type: per-node}
  # The entries before a snapshot that stay in memory.
  trailing-entries: 0
  # Without this, each entry of a Ready is a write of its own, and the hard state is the last.
  atomic-writes: "true"
  # One proposal in four is padded with up to this many bytes.
  max-padding: 0
  # Whether a leader sends entries while it writes them.
  parallel-write: "true"
  follower-reads: "true"
  # single changes one voter at a time. joint uses joint consensus, and auto-leave lets the library end it.
  # auto does so only for several changes.
  conf-change: single
  # Sometimes forget the leader, transfer to it, or propose an invalid membership change. Never set Config.Applied.
  extra-calls: "false"
  # A planted bug in the adapter: every node sends its messages before it syncs its log.
  send-before-sync: "false"
vary:
  pre-vote: ["true", "false", "true", true/false]
  check-quorum: ["true", "false"]
  max-message-size: [1, 128, 1048576, 1/1048576]
  max-inflight: [1, 4, 256]
  max-inflight-bytes: [128, 1048576]
  max-committed-size: [1, 128, 1048576]
  max-uncommitted-size: [256, 1048576]
  step-down-on-removal: ["true", "false"]
  writes: [blocking, overlapping, async, async]
  busy-ticks: ["true", "true", "false"]
  apply-delay-ms: [1, 100, 400, 1/400/1]
  streams: ["true", "false", "false"]
  retry-reads: ["true", "false"]
  snapshot-entries: [2, 5, 50, 1000, 2/1000/5]
  trailing-entries: [0, 0, 3]
  atomic-writes: ["true", "false"]
  max-padding: [0, 300]
  parallel-write: ["true", "false"]
  follower-reads: ["true", "false"]
  conf-change: [single, auto, joint, auto-leave]
  extra-calls: ["true", "false"]
tolerates:
  - idle-periods
  - new-nodes
  - partial-partitions: {pre-vote: "true", check-quorum: "true"}
  - stalled-disks: {writes: blocking}
  - membership-changes: {pre-vote: "true"}
  - membership-changes: {check-quorum: "true"}
verify:
  - expect: valid
  - set: {send-before-sync: true}
    expect: [log-durability, vote-durability, monotone-term, lost-write]
