name: labrys-raft
description: "Labrys's own Raft: the default"
driver: built-in
client: {class: dev.labrys.raft.system.RaftProgramFactory}
election-timeout: "{election-max}"
status: true
framing: labrys
operations:
  [key-value, register, cas-register, kv, counter, set, kv-append, append, log, queue, fenced-mutex, list-append]
faults: partition,latency,kill,pause,stall-timers
settings:
  heartbeat: {default: 100ms, type: duration, description: heartbeat interval of an idle leader}
  election-min: {default: 400ms, type: duration, description: minimum election timeout}
  election-max: {default: 800ms, type: duration, description: maximum election timeout}
  pre-vote: {default: true, description: run a pre-vote before starting an election}
  check-quorum:
    default: true
    description: leaders step down without a quorum; followers reject votes while they have a leader
  no-op: {default: true, description: leaders start their term with a no-op entry}
  reads:
    default: index
    values: [index, lease, log, local]
    description: "how reads are served: index, lease, log, or local, which may return stale data"
  batch-entries: {default: 1000, description: maximum entries per message}
  batch-bytes: {default: 1m, type: word, description: maximum command bytes per message}
  pipeline: {default: 64, description: maximum in-flight messages per follower}
  snapshot-entries: {default: 10000, description: entries between snapshots; 0 disables snapshots}
  snapshot-chunk: {default: 64k, type: word, description: maximum size of a snapshot chunk}
  waiting-requests: {default: 10000, description: maximum pending requests per server}
  lease-permille: {default: 900, description: "lease duration, in thousandths of election-min"}
  fsync:
    default: always
    values: [always, never]
    description: whether writes are synced; never is unsafe and may lose writes on power loss
  mutant: {type: word, description: the name of a planted bug}
  timer-clock:
    values: [monotonic, wall]
    description: "what the timers of real nodes follow; wall is a planted bug"
  report-events: {default: true, description: whether real nodes report events for Raft's invariants}
# Hunts draw again if the values conflict.
vary:
  reads: [index, index, lease, lease, log]
  pre-vote: [true, false]
  check-quorum: [true, false]
  no-op: [true, true, true, false]
  snapshot-entries: [0, 5, 20, 200]
  snapshot-chunk: [64k, 64k, 256]
  batch-entries: [1, 20, 1000]
  batch-bytes: [1m, 1m, 1m, 256]
  pipeline: [1, 8, 64]
  waiting-requests: [10000, 10000, 10000, 16]
  lease-permille: [900, 900, 900, 500]
  heartbeat: [50ms]
  election-min: [250ms]
  election-max: [500ms]
vary-in-simulation: {heartbeat: [40ms], election-min: [100ms], election-max: [200ms]}
vary-together: [heartbeat, election-min, election-max]
# A lease assumes that the clocks run at about the same speed.
does-not-tolerate:
  - clock: {reads: lease}
tolerates:
  - new-nodes
  - partial-partitions: {pre-vote: true, check-quorum: true}
  - stalled-disks: {check-quorum: true}
  - membership-changes: {pre-vote: true}
  - membership-changes: {check-quorum: true}
  - idle-periods: {no-op: true}
  - corrupt-files: {deploy: [processes, containers, running]}
verify:
  - expect: valid
  - {set: {reads: local}, expect: [stale-read, inconsistent-history]}
