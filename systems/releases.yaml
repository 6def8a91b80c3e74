# Published releases with a bug that upstream has since fixed, chosen from upstream's histories on
# 2026-12-29, before any hunt for them. The criterion: the bug is in the consensus protocol or its
# storage, and can cause data loss, divergence, stale reads, an outage or a crash, through features
# that an ordinary application uses. We took the newest, about five per system, that we had not
# reported and whose release fits our adapter. Each release is the last before the fix.
# The symptoms are predictions from the fix, corrected when a run is traced. A case is kept when Labrys misses it.
# Other bugs have the same symptoms, so they count only once a run has been `traced` to the bug.
# `logged` is a text that a node must have logged before the violation.
cases:
  - system: hashicorp-raft
    name: pre-vote-resets-timer
    title: Granting a pre-vote postpones the follower's own election
    set: {library: 1.7.0}
    fixed-in: 1.7.1
    link: https://github.com/hashicorp/raft/pull/609
    symptoms: [{finding: no-recovery}]
  - system: hashicorp-raft
    name: leader-pre-vote-rejected
    title: Followers reject the pre-vote of the node that they take for the leader
    set: {library: 1.7.0}
    fixed-in: 1.7.1
    link: https://github.com/hashicorp/raft/pull/605
    symptoms: [{finding: no-recovery}]
  - system: openraft
    name: purged-membership
    title: A follower keeps an uncommitted membership that a snapshot has replaced
    set: {library: 0.9.24}
    fixed-in: 0.9.25
    link: https://github.com/databendlabs/openraft/issues/1808
    # Our fix of snapshot-truncation makes this more frequent. The traced run does not depend on it.
    symptoms: [{finding: current-voters}]
    traced: true
  - system: openraft
    name: blocked-by-replication
    title: A silent follower freezes the leader during a membership change
    set: {library: 0.9.24}
    fixed-in: 0.9.25
    link: https://github.com/databendlabs/openraft/issues/1810
    symptoms: [{finding: no-recovery}, {finding: failed-admin-operation}]
  - system: openraft
    name: fully-purged-log
    title: A leader with a fully purged log sends a lagging follower nothing
    set: {library: 0.9.24}
    fixed-in: 0.9.25
    link: https://github.com/databendlabs/openraft/issues/1828
    symptoms: [{finding: stuck-replica}]
    traced: true
  - system: openraft
    name: unsorted-progress
    title: A leader commits an entry that no majority has stored
    set: {library: 0.9.24}
    fixed-in: 0.9.25
    link: https://github.com/databendlabs/openraft/issues/1802
    symptoms: [{finding: commitment}]
    traced: true
  - system: openraft
    name: repeated-snapshot
    title: A second snapshot at the same index fails a debug assertion
    set: {library: 0.9.23}
    fixed-in: 0.9.24
    link: https://github.com/databendlabs/openraft/commit/253c31c1b2492bef2ab808ee56c0a2498fa3abf9
    symptoms: [{finding: crash, at: "update_snapshot"}]
    traced: true
  - system: jraft
    name: campaign-before-persist
    title: A candidate requests votes before it stores its term and vote
    set: {library: 1.4.0}
    fixed-in: 1.4.1
    link: https://github.com/sofastack/sofa-jraft/pull/1245
    symptoms: [{finding: vote-durability}, {finding: monotone-term}]
    traced: true
  - system: jraft
    name: unstored-vote
    title: A node grants a vote that it failed to store
    set: {library: 1.4.0}
    fixed-in: 1.4.1
    link: https://github.com/sofastack/sofa-jraft/pull/1243
    symptoms: [{finding: vote-durability, faults: [disk-error]}, {finding: election-safety, faults: [disk-error]}]
    traced: true
  - system: jraft
    name: sole-voter-read
    title: A restarted sole voter serves reads before it has replayed its log
    set: {library: 1.3.14}
    fixed-in: 1.3.15
    link: https://github.com/sofastack/sofa-jraft/pull/1109
    symptoms: [{finding: stale-read}]
    traced: true
  - system: jraft
    name: replicator-lock-leak
    title: A destroyed replicator stays locked, and blocks a sending thread forever
    set: {library: 1.3.14}
    fixed-in: 1.3.15
    link: https://github.com/sofastack/sofa-jraft/pull/1108
    symptoms: [{finding: hang}, {finding: stuck-replica}, {finding: no-recovery}]
  - system: ratis
    name: heartbeat-match-index
    title: Without gRPC, a heartbeat makes the leader count a follower's unverified entries
    set: {library: 3.2.2}
    fixed-in: 3.3.0
    link: https://github.com/apache/ratis/pull/1519
    symptoms: [{finding: commitment}, {finding: leader-completeness}, {finding: lost-write}, {finding: stuck-replica, set: {transport: netty}}]
    traced: true
    logged: "Failed appendEntries as previous log entry"
  - system: ratis
    name: partial-snapshot
    title: An unfinished snapshot transfer leaves a follower's state machine paused
    set: {library: 3.2.2}
    fixed-in: 3.3.0
    link: https://github.com/apache/ratis/pull/1372
    symptoms: [{finding: stuck-replica}]
  - system: ratis
    name: gap-written-to-log
    title: An entry with a wrong index reaches the disk, and the log no longer loads
    set: {library: 3.2.2}
    fixed-in: 3.3.0
    link: https://github.com/apache/ratis/pull/1439
    symptoms: [{finding: crash, at: "LogSegment.append"}, {finding: failed-restart, at: "LogSegment.append"}]
  - system: ratis
    name: appender-not-restarted
    title: After an exception, a leader never replicates to that follower again
    set: {library: 3.2.2}
    fixed-in: 3.3.0
    link: https://github.com/apache/ratis/pull/1425
    symptoms: [{finding: stuck-replica}, {finding: no-recovery}]
    traced: true
    logged: "is not running: skipping restart"
  - system: ratis
    name: purged-previous-entry
    title: A follower that needs exactly the leader's first entry gets no snapshot
    set: {library: 3.2.2}
    fixed-in: 3.3.0
    link: https://github.com/apache/ratis/pull/1420
    symptoms: [{finding: stuck-replica}]
    traced: true
    logged: "Previous TermIndex not found"
  - system: zookeeper
    name: missing-acl
    title: A server cannot load a fuzzy snapshot that lacks the ACL of a node
    set: {version: 3.9.3}
    fixed-in: 3.9.4
    link: https://issues.apache.org/jira/browse/ZOOKEEPER-4846
    symptoms: [{finding: crash, at: "convertLong"}, {finding: failed-restart, at: "convertLong"}]
  - system: zookeeper
    name: partial-shutdown
    title: A follower still logs queued writes after it has left its leader
    set: {version: 3.9.2}
    fixed-in: 3.9.3
    link: https://issues.apache.org/jira/browse/ZOOKEEPER-4712
    symptoms: [{finding: diverged-replica}, {finding: lost-write}]
    traced: true
    logged: '"this.learner.sock" is null'
  - system: zookeeper
    name: commit-during-sync
    title: A follower fails to join if a commit arrives just after NEWLEADER
    set: {version: 3.9.2}
    fixed-in: 3.9.3
    link: https://issues.apache.org/jira/browse/ZOOKEEPER-4394
    symptoms: [{finding: crash, at: "syncWithLeader: NullPointerException"}, {finding: stuck-replica}]
  - system: zookeeper
    name: empty-log-file
    title: A server does not start if its newest log file is empty
    set: {version: 3.9.2}
    fixed-in: 3.9.3
    link: https://issues.apache.org/jira/browse/ZOOKEEPER-2332
    symptoms: [{finding: crash, at: "FileHeader.deserialize: EOFException"}, {finding: failed-restart, at: "FileHeader.deserialize: EOFException"}]
    traced: true
  - system: zookeeper
    name: ack-without-socket
    title: A follower's log thread dies when it acknowledges on a closed connection
    set: {version: 3.9.2}
    fixed-in: 3.9.3
    link: https://issues.apache.org/jira/browse/ZOOKEEPER-4409
    symptoms: [{finding: crash, at: "SendAckRequestProcessor"}]
  - system: zookeeper
    name: epoch-before-log
    title: A follower stores the new epoch before its writes, and committed writes are lost
    set: {version: 3.9.1}
    fixed-in: 3.9.2
    link: https://issues.apache.org/jira/browse/ZOOKEEPER-4785
    symptoms: [{finding: lost-write}]
    traced: true
    logged: "Truncating log"
  # Simulated binaries. These bugs were known when that driver and its scenarios were written, and some are not fixed.
  - system: etcd
    name: stale-reads
    title: A deposed leader serves stale linearizable reads
    set: {version: installed, file-system: ext4}
    link: https://github.com/etcd-io/etcd/issues/20418
    # Not marked as traced, because etcd/compacted-transaction has this symptom in the workload `revision`.
    symptoms: [{finding: stale-read, version: 3.4.23, faults: [latency, pause]}]
  - system: etcd
    name: lost-writes
    title: A single-node cluster loses acknowledged writes
    set: {version: 3.5.0, file-system: ext4}
    link: https://github.com/etcd-io/etcd/issues/14370
    symptoms: [{finding: lost-write, faults: [power-loss, single-node]}, {finding: stale-read, faults: [power-loss, single-node]}]
    traced: true
  - system: etcd
    name: first-start
    title: A single member never serves if it is killed during its first start
    set: {version: 3.7.5, file-system: ext4}
    link: https://github.com/etcd-io/etcd/issues/12578
    symptoms: [{finding: no-recovery, faults: [crash-point, single-node]}]
    traced: true
  - system: etcd
    name: torn-database
    title: A member does not start after the first write to its database is torn
    set: {version: 3.7.5, file-system: ext4}
    link: https://github.com/etcd-io/etcd/issues/16596
    symptoms: [{finding: failed-restart, at: "fatal error fault", faults: [crash-point, power-loss]}, {finding: failed-restart, at: "failed to open database", faults: [crash-point, power-loss]}]
    traced: true
  - system: consul
    name: node-id
    title: A new server does not start after a power loss
    set: {version: 1.7.3, file-system: ext4}
    link: https://github.com/hashicorp/consul/issues/3489
    symptoms: [{finding: failed-restart, faults: [power-loss]}]
    traced: true
    logged: "Failed to setup node ID"
  - system: nats
    name: sole-witness
    title: A power loss on one server loses acknowledged messages
    set: {version: 2.15.3, sync-interval: 2m, file-system: ext4}
    link: https://github.com/nats-io/nats-server/issues/7567
    symptoms: [{finding: lost-write, faults: [power-loss]}]
    traced: true
