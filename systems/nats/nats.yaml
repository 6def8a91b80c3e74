name: nats
description: NATS JetStream, as a log with consumers, a work queue and a key/value store
program: nats-server
install: [sh, "{here}/../_build/install/go.sh", "github.com/nats-io/nats-server/v2@v{version}", nats-server]
build: [sh, "{here}/../_build/gateway/build.sh", "{here}"]
settings:
  version: 2.15.3
  sync-interval: {default: 2m, type: word, description: "JetStream's sync_interval: a duration, or 'always'"}
  damaged-files: {default: true, description: "Whether hunts damage files, which NATS is known not to survive"}
  config: {type: file, description: "Further configuration of the server"}
  flags: {type: arguments, description: "Further flags of the server"}
  monitor-port: {type: integer, description: "The HTTP monitoring port of an existing cluster"}
  reads: {default: linearizable, values: [linearizable, direct], description: "With 'direct', as in buckets, reads may be stale"}
  max-messages: {default: -1, description: "A retention limit, which loses messages"}
  auto-ack: {default: false, description: "Whether consumers acknowledge on delivery, which loses messages"}
start:
  - "{program}"
  - --config={templates}/server.conf
  - --server_name={id}
  - --addr={client-host}
  - --port={client-port}
  - --http_port={admin-port}
  - --cluster_name=labrys
  - --cluster=nats://{peer}
  - --routes={others}
  # Advertise an address on which nothing listens, so that nodes use only the configured routes.
  - --cluster_advertise=127.0.0.1:9
  - --no_advertise
  - "{flags}"
templates:
  server.conf: |
    jetstream { store_dir: "{data}", sync_interval: "{sync-interval}" }
    # Only the system account may remove servers.
    accounts { $SYS { users: [ { user: system, password: system } ] } }
    {config}
# A server that has been removed must not return with the same name.
rejoin: --server_name={id}-{rejoins}
member-format: "nats://{dial}"
election-timeout: 9s
# Three elections, and a stalled catch-up, which is retried after 10 s
# (defaultStreamCatchupActivityInterval).
recovery: 40s
start-timeout: 60s
setup: [{request: "setup {nodes}"}]
gateway:
  - "{build}/gateway"
  - -listen={listen}
  - -node={node}
  - -direct={direct}
  - -monitor={node-admin}
  - -monitor-port={monitor-port}
  - -reads={reads}
  - -max-messages={max-messages}
  - -auto-ack={auto-ack}
credentials: [tls, server-name, password]
operations: [key-value, stream, work-queue]
workload: stream
status: true
group-status: true
admin: [members, transfer, snapshot, prefix, hash]
files:
  log: jetstream/*/streams/labrys/msgs/*.blk
  snapshot: jetstream/*/_js_/*/snapshots/snap.*
  vote: jetstream/*/_js_/*/tav.idx
# After a failed write, a server disables its storage until it is restarted.
crash-messages: [Critical write error, critical write error, will be DISABLED]
log-patterns:
  # Both the sender and the receiver log this, so each transfer counts twice.
  snapshot-transfer: "Catchup for stream .* complete"
# DrainAndReplaySnapshot rewinds the reported commit index on purpose, to apply entries again.
waived-invariants: [monotone-commit-index]
cluster-sizes: [3, 5]
vary:
  # A run is shorter than the default, so only a shorter interval leaves a file partly synced.
  sync-interval: [2m, 10s, always]
tolerates:
  - membership-changes
  - corrupt-files: {damaged-files: true}
  - truncated-files: {damaged-files: true}
verify:
  - {workload: stream, expect: valid}
  - {workload: work-queue, expect: valid}
  - {set: {max-messages: 50}, workload: stream, expect: [lost-write]}
  - {set: {auto-ack: true}, workload: work-queue, expect: [lost-write]}
  - {set: {reads: direct}, faults: latency, expect: [stale-read, inconsistent-history]}
