# See docs/reference/systems.md.
name: hashicorp-raft
description: HashiCorp's Raft library, behind Consul, Nomad and Vault, in simulation
library:
  name: github.com/hashicorp/raft
  versions: ["1.6", "1.7"]
# The exception only raises errors of the library.
adapter-functions: 'main\.(?!fatal\()'
needs:
  go: "install Go 1.27 or later; see https://go.dev/dl"
build: [sh, "{here}/build.sh", "{library}", "{coverage}", "{patches}"]
driver: adapter
simulate: ["{build}/tool"]
environment:
  GOCOVERDIR: "{build}"
  LABRYS_COVERAGE: "{coverage}"
coverage:
  report: [sh, "{here}/../_build/go-module/coverage.sh", github.com/hashicorp/raft, "{report}"]
# The library draws its timeouts from 0.5 to 1 s.
election-timeout: 1s
# A leader backs off from an unreachable follower for up to 10.24 s (failureWait and maxFailureScale in
# replication.go), and may do so twice before they agree on the log. An election may precede that.
recovery: 30s
status: true
workload: cas-register
# Each node is a process, so large clusters are slow.
cluster-sizes: [1, 2, 3, 3, 3, 3, 3, 4, 4, 4, 5, 5]
settings:
  log-level: {default: info, values: [warn, info, debug, trace]}
  library: 1.7.3
  pre-vote: {default: "true", type: per-node}
  goroutine-delays: short
  # Whether heartbeats bypass the main loop, as they do with NetworkTransport.
  heartbeat-fast-path: "true"
  pipeline: "true"
  # log appends reads to the log. verify-leader uses a Barrier in each term, and VerifyLeader for each read.
  reads: log
  max-append-entries: 64
  snapshot-threshold: {default: 8192, type: per-node}
  trailing-logs: {default: 10240, type: per-node}
  transfer-attempts: 1
  # Whether a call whose request is lost has timed-out, or is refused early.
  failed-calls: timed-out
  # Whether the sync of new entries blocks the node, or only its goroutine.
  append-blocks: goroutine
  other-writes-block: node
  # Without this, the steps of a membership change follow no Barrier, and don't wait for each other.
  serial-changes: "true"
  # Request invalid membership changes before each valid one.
  extra-calls: "false"
  batch-apply: "false"
  monotonic-log: "false"
  # The number of writes that may fail between two starts of a node.
  storage-errors: 0
  # The same for creating, writing and receiving snapshots.
  snapshot-errors: 0
  batching-fsm: "false"
  # Submit each command with Extensions.
  extensions: "false"
  # The capacity of a LogCache, or 0 for none.
  log-cache: 0
vary:
  snapshot-errors: [0, 0, 2]
  batching-fsm: ["true", "false"]
  log-cache: [0, 0, 16]
  other-writes-block: [node, goroutine]
  storage-errors: [0, 0, 2]
  monotonic-log: ["true", "false", "false"]
  batch-apply: ["true", "false"]
  serial-changes: ["true", "false"]
  failed-calls: [timed-out, refused, refused]
  append-blocks: [node, goroutine, goroutine]
  goroutine-delays: [none, short, long]
  heartbeat-fast-path: ["true", "false"]
  pipeline: ["true", "false"]
  # A known bug shows in most runs with verify-leader, and a pass needs half of all runs to be valid.
  reads: [log, log, log, log, verify-leader]
  # With 1 and long delays, replication is slower than the clients, and the backlog makes runs inconclusive.
  max-append-entries: [8, 64]
  snapshot-threshold: [4, 12, 12, 8192, 4/8192/12]
  trailing-logs: [0, 0, 4, 10240, 0/10240/4]
  transfer-attempts: [1, 3]
  pre-vote: ["true", "true", "false", true/false]
  extra-calls: ["true", "false"]
tolerates:
  - idle-periods
  - membership-changes
  - new-nodes
  # Another version may ignore the setting, as 1.6 does.
  - partial-partitions: {pre-vote: "true", library: [1.7.0, 1.7.1, 1.7.2, 1.7.3]}
# The library's transports deliver a call at most once.
does-not-tolerate: [duplicates]
