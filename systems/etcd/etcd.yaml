name: etcd
description: etcd, with transactions, revisions, watches and leases
program: etcd
install: [sh, "{here}/install.sh", "{version}", "{failpoints}"]
build: [sh, "{here}/../_build/gateway/build.sh", "{here}"]
version: [sh, -c, '"$0" --version | cut -d " " -f 3', "{program}"]
settings:
  version: 3.7.5
  failpoints: {default: false, description: "Whether to build the release with gofail, and use its failpoints"}
  learners: {default: false, description: "Whether a member rejoins as a learner, and is then promoted"}
  reads: {default: linearizable, values: [linearizable, local], description: "With 'local', reads may be stale"}
  canary: {values: [unguarded-commit, ignored-deletes, skipped-renewal], description: "A deliberate bug in the gateway"}
  flags: {type: arguments, description: "Further flags of etcd"}
  # The others are flags of etcd.
  election-timeout: 1000
  heartbeat-interval: {type: integer}
  pre-vote: {type: boolean}
  snapshot-count: {type: integer}
  snapshot-catchup-entries: {type: integer}
  compaction-batch-limit: {type: integer}
  watch-progress-notify-interval: {type: duration}
start:
  - "{program}"
  - --name={id}
  - --data-dir={data}/data
  - --listen-client-urls=http://{client}
  - --advertise-client-urls=http://{client}
  - --listen-peer-urls=http://{peer}
  - --initial-advertise-peer-urls=http://{advertise}
  - --initial-cluster={all}
  - --initial-cluster-token=labrys
  # Otherwise, etcd rejects membership changes for five seconds after any member has connected.
  - --strict-reconfig-check=false
  - --logger=zap
  - --log-outputs=stderr
  - --election-timeout={election-timeout}
  - --heartbeat-interval={heartbeat-interval}
  - --pre-vote={pre-vote}
  - --snapshot-count={snapshot-count}
  - "{flags}"
environment:
  # Releases before 3.6 would reject these as flags, but ignore them as variables.
  ETCD_SNAPSHOT_CATCHUP_ENTRIES: "{snapshot-catchup-entries}"
  ETCD_COMPACTION_BATCH_LIMIT: "{compaction-batch-limit}"
  ETCD_WATCH_PROGRESS_NOTIFY_INTERVAL: "{watch-progress-notify-interval}"
  GOFAIL_HTTP: "{admin}"
rejoin: --initial-cluster-state=existing
member-format: "{id}=http://{dial}"
addresses: http-proxy
# etcd serves clients only once there is a leader, which can take a long time.
ready: serving peer traffic
election-timeout: 2 * {election-timeout}ms
# An election, and a lost proposal. A member that has started serves no client until it has published
# its attributes through Raft, and retries that only after 7 s (ReqTimeout). Raise the bound if you
# raise the election timeout, which counts twice in both.
recovery: 9s

gateway:
  - "{build}/gateway"
  - -listen={listen}
  - -node={node}
  - -direct={direct}
  - -gofail={node-admin}
  - -reads={reads}
  - -learners={learners}
  - -canary={canary}
operations: [key-value, list-append, revision, watch, lease]
credentials: [tls, server-name, password]
status: true
admin: [members, transfer, prefix, local-get, hash]
admin-user: root
log-patterns:
  snapshot-transfer: '"applied snapshot"'
  # Since 3.6, only the debug level has the compaction that follows each snapshot.
  compaction: '"(compacted Raft logs|saved snapshot to disk)"'
commands:
  defragment: {request: defragment}
  compact: {request: compact}
  # A failpoint that the release lacks is reported as a missed fault.
  panic:
    when: {failpoints: true}
    each:
      - raftBeforeSave
      - raftAfterSave
      - raftBeforeLeaderSend
      - raftBeforeFollowerSend
      - raftBeforeWALSaveSnaphot
      - raftAfterSaveSnap
      - raftAfterApplySnap
      - beforeCommit
      - afterCommit
      - defragBeforeCopy
      - defragBeforeRename
      - compactAfterCommitBatch
      - compactBeforeSetFinishedCompact
    request: failpoint {each} panic("{each}")
    undo: failpoint {each} off
    effects: [may-crash]
    crash-message: "failpoint panic: {each}"
  sleep:
    when: {failpoints: true}
    each: [raftBeforeSave, raftAfterSave, beforeCommit, beforeWritebackBuf, applyBeforeOpenSnapshot, beforeSendWatchResponse]
    request: failpoint {each} sleep(200)
    undo: failpoint {each} off
    effects: [delays-writes, may-depose-leader]
upgrade:
  after: [{request: "cluster-version {target-version}", on: each}]
downgrade:
  before: [{request: "downgrade {target-version}", on: each}]
  after: [{request: "cluster-version {target-version}", on: each}]
cluster-sizes: [3, 3, 3, 3, 1, 4, 5]
vary:
  learners: [true, false]
  pre-vote: [true, false]
  # A follower needs a snapshot only if both are small.
  snapshot-count: [10, 10, 50, 100000]
  snapshot-catchup-entries: [5]
  compaction-batch-limit: [10, 1000]
  watch-progress-notify-interval: [100ms, 10m]
  heartbeat-interval: [50]
  # Some runs keep the default, because retries have fixed intervals that exceed a shorter timeout.
  election-timeout: [300, 300, 300, 1000]
vary-together: [heartbeat-interval, election-timeout]
tolerates:
  - membership-changes
  - downgrades
  - partial-partitions: {pre-vote: "true"}
  - stalled-disks
verify:
  - expect: valid
  - set: {reads: local}
    faults: partition:target=leader,pause:target=leader
    expect: [stale-read, inconsistent-history]
  - {set: {canary: unguarded-commit}, workload: list-append, expect: [lost-write, inconsistent-history]}
  - {set: {reads: local}, workload: revision, faults: "partition:target=leader", expect: [stale-read]}
  - {set: {canary: ignored-deletes}, workload: watch, expect: [missed-event]}
  - {set: {canary: skipped-renewal}, workload: lease, expect: [early-expiry]}
