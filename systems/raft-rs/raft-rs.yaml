# See docs/reference/systems.md.
name: raft-rs
description: the Raft library of TiKV, in simulation
library:
  name: raft
  versions: ["0.7"]
adapter-functions: "node::"
needs:
  cargo: "install Rust 1.100 or later; see https://rustup.rs"
build: [sh, "{here}/../_build/rust-crate/build.sh", "{here}", raft, "{library}", "{cache}", "{coverage}", "{patches}"]
driver: adapter
simulate: "{build}/node"
environment:
  LLVM_PROFILE_FILE: "{build}/%m.profraw"
coverage:
  report: [sh, "{here}/../_build/rust-crate/coverage.sh", raft, "{report}"]
election-timeout: 200ms
# The default recovery bound applies: the longest timer is the adapter's READ_TIMEOUT of 1 s.

status: true
workload: cas-register
settings:
  log-level: {default: info, values: [warn, info, debug, trace]}
  library: 0.7.0
  # Fields of the library's Config.
  pre-vote: {default: "true", type: per-node}
  priority: {default: 0, type: per-node}
  check-quorum: "true"
  batch-append: "false"
  skip-bcast-commit: "false"
  max-message-size: {default: 1048576, type: per-node}
  max-inflight: 256
  max-committed-size: 1048576
  max-uncommitted-size: 1048576
  # Send on ordered connections, and report peers as unreachable.
  streams: "false"
  # Use advance_append_async, and keep running during a sync.
  async-writes: "false"
  # Collect inputs for up to this long before taking a Ready.
  batch-ms: 0
  # Apply committed entries up to this much later.
  apply-delay-ms: {default: 0, type: per-node}
  snapshot-entries: {default: 1000, type: per-node}
  # The entries before a snapshot that are kept, also across a restart.
  trailing-entries: 0
  # Without this, each entry of a Ready is a write of its own, and the hard state is the last.
  atomic-writes: "true"
  # Sometimes send the stored snapshot instead of a fresh one.
  stale-snapshots: "false"
  # Sometimes ping, resize a peer's window, report it as unreachable, or propose an invalid membership change.
  extra-calls: "false"
  # Sometimes answer that a snapshot is temporarily unavailable.
  slow-snapshots: "false"
  # The same for entries, until the next tick.
  async-fetch: "false"
  # A follower may ask for the leader's snapshot when it is told to take one, or just before one arrives.
  request-snapshots: "false"
  # One proposal in four is padded with up to this many bytes.
  max-padding: 0
  follower-reads: "true"
  # Repeat an unanswered read_index with the same context.
  retry-reads: "false"
  # single, auto, joint or auto-leave.
  conf-change: single
  # The library never makes a removed leader step down. The adapter does, after this time.
  removed-leader-ms: 0
  # A planted bug in the adapter: every node sends its messages before it syncs its log.
  send-before-sync: "false"
vary:
  pre-vote: ["true", "false", "true", true/false]
  check-quorum: ["true", "false"]
  batch-append: ["true", "false"]
  skip-bcast-commit: ["true", "false", "false"]
  max-message-size: [0, 128, 1048576, 0/1048576]
  max-inflight: [1, 4, 256]
  max-committed-size: [1, 1048576]
  max-uncommitted-size: [256, 1048576]
  max-padding: [0, 300]
  slow-snapshots: ["true", "false"]
  async-fetch: ["true", "false"]
  request-snapshots: ["true", "false", "false"]
  streams: ["true", "false"]
  async-writes: ["true", "false"]
  batch-ms: [0, 2, 20]
  apply-delay-ms: [0, 0, 10, 200, 0/200/0]
  snapshot-entries: [5, 50, 1000, 2/1000/5]
  follower-reads: ["true", "false"]
  retry-reads: ["true", "false"]
  conf-change: [single, auto, joint, auto-leave]
  priority: [0, 0, 1/2/3]
  trailing-entries: [0, 0, 3, 20]
  atomic-writes: ["true", "false"]
  stale-snapshots: ["true", "false"]
  extra-calls: ["true", "false"]
  removed-leader-ms: [0, 500]
tolerates:
  - idle-periods: {skip-bcast-commit: "false"}
  - partial-partitions: {pre-vote: "true", check-quorum: "true"}
  - stalled-disks: {async-writes: "false"}
  - new-nodes
  - membership-changes: {pre-vote: "true"}
  - membership-changes: {check-quorum: "true"}
verify:
  - expect: valid
  - set: {send-before-sync: true}
    expect: [log-durability, vote-durability, monotone-term, lost-write]
