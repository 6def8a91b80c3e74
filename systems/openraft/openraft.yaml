# See docs/reference/systems.md.
name: openraft
description: the async Rust library openraft, in simulation (Linux only)
library:
  name: openraft
  versions: ["0.9", "0.10"]
adapter-functions: "node::"
needs:
  cargo: "install Rust 1.100 or later; see https://rustup.rs"
build: [sh, "{here}/build.sh", "{leaders-per-term}", "{library}", "{cache}", "{coverage}", "{patches}"]
driver: adapter
simulate: "{build}/node"
environment:
  LOG_LEVEL: "{log-level}"
  LLVM_PROFILE_FILE: "{build}/%m.profraw"
coverage:
  report: [sh, "{here}/../_build/rust-crate/coverage.sh", openraft, "{report}"]
# A follower waits for the leader's lease of 300 ms, then for 150 to 300 ms, then for its next tick.
election-timeout: 750ms
# The default recovery bound applies: replication backs off for at most 500 ms (network/network.rs).

status: true
workload: cas-register
settings:
  library: 0.10.2
  log-level: {default: "off", values: ["off", warn, info, debug, trace]}
  # one selects the leader IDs of standard Raft. With many, the library's leader T2-N3 is shown as term 203.
  leaders-per-term: one
  # The longest delay of a task in a call to the storage or the network.
  jitter-ms: {default: 1, type: per-node}
  # The longest time for a snapshot, or for a read of the log by a replication task.
  stall-ms: 0
  # Whether a sync covers one file, or the whole disk.
  sync-covers: disk
  # Whether requests and calls reach the library before initialize has returned.
  serve-early: "false"
  # index uses ensure_linearizable, and log writes an entry for each read.
  reads: index
  # What is durable: each snapshot, or the state machine after each apply.
  persist: snapshot
  # What the optional save_committed does: synced, unsynced or never.
  save-committed: synced
  # Sometimes answer an append with PayloadTooLarge or PartialSuccess, and a failed call with an error that causes no backoff.
  network-limits: "false"
  # Without this, each membership change is requested twice at once.
  serial-changes: "true"
  # Fields of the library's Config.
  purge-batch-size: 1
  max-payload-entries: {default: 300, type: per-node}
  snapshot-entries: {default: 5000, type: per-node}
  snapshot-chunk-size: 3145728
  trailing-entries: {default: 1000, type: per-node}
  # Further fields, which 0.9 lacks. channel-size is that of all three channels.
  pre-vote: {default: "false", type: per-node}
  relaxed-reads: "false"
  leader-restore: "true"
  early-broadcast: "false"
  # quorum_loss_probe_interval; 0 leaves it off, as the library does.
  quorum-probe-ms: 0
  channel-size: 1024
  # A planted bug in the adapter: it reports appended entries as flushed without a sync.
  skip-sync: "false"
vary:
  stall-ms: [0, 30, 150]
  sync-covers: [file, file, disk]
  serve-early: ["true", "false"]
  jitter-ms: [0, 1, 100, 0/100/1]
  reads: [index, index, log]
  persist: [snapshot, machine]
  save-committed: [synced, unsynced, never]
  max-payload-entries: [1, 4, 300, 1/300]
  snapshot-entries: [5, 50, 5000, 3/5000/5]
  snapshot-chunk-size: [64, 3145728]
  trailing-entries: [0, 4, 1000, 0/1000/0]
  purge-batch-size: [1, 1, 4]
  network-limits: ["true", "false"]
  serial-changes: ["true", "false"]
  pre-vote: ["true", "false", true/false]
  relaxed-reads: ["true", "false", "false"]
  leader-restore: ["true", "true", "false"]
  early-broadcast: ["true", "false"]
  quorum-probe-ms: [0, 700]
  channel-size: [1, 1024, 1024]
tolerates:
  - idle-periods
  - membership-changes
  - new-nodes
  # Only because waiting for that sync also stops the heartbeats.
  - stalled-disks: {save-committed: synced}
  - partial-partitions: {pre-vote: "true", quorum-probe-ms: 700, library: 0.10.2}
verify:
  - expect: valid
  - set: {skip-sync: true}
    expect: [log-durability, vote-durability, monotone-term, lost-write]
