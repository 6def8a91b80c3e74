name: zookeeper
description: Apache ZooKeeper, a coordination service in Java
maven:
  # Listed first, because older ZooKeeper versions depend on an incompatible slf4j-api.
  - org.slf4j:slf4j-simple:2.0.13
  - org.apache.zookeeper:zookeeper:{version}
  - io.dropwizard.metrics:metrics-core:4.1.12.1
  - org.xerial.snappy:snappy-java:1.1.10.5
build:
  - "{java-home}/bin/javac"
  - -J-XX:TieredStopAtLevel=1
  - -g
  - -d
  - "{build}"
  - -cp
  - "{classpath}:{labrys-sdk-jar}"
  - "{here}/ZookeeperNode.java"
driver: jvm
start:
  - "{java-home}/bin/java"
  - -Xmx256m
  - -XX:+UseSerialGC
  - -XX:TieredStopAtLevel=1
  - "-Dorg.slf4j.simpleLogger.defaultLogLevel={log-level}"
  - -Dorg.slf4j.simpleLogger.showDateTime=true
  - "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS"
  - -Dzookeeper.cnxTimeout=1000
  - -Dzookeeper.fastleader.maxNotificationInterval=1000
  - "-Dzookeeper.snapCount={snap-count}"
  - "-Dzookeeper.preAllocSize={preallocation}"
  - "-Dzookeeper.snapshot.trust.empty={trust-empty-snapshot}"
  - "-Dzookeeper.flushDelay={flush-delay}"
  - "-Dzookeeper.maxWriteQueuePollTime={flush-delay}"
  - "-Dchange-acls={change-acls}"
  - "-Dsync-snapshots={sync-snapshots}"
  - "-Dpadding={padding}"
  - -cp
  - "{classpath}:{build}:{labrys-sdk-jar}"
  - ZookeeperNode
  - "{number}"
  - "{client-host}"
  - "{client-port}"
  - "{data}"
  - "{reads}"
  - "{commit-log-count}"
  - "{all}"
# ZooKeeper uses one port for leader election and another for replication.
member-format: "server.{number}={dial}:{election-port}"
ports: [election]
addresses: common
election-timeout: 1200ms
# Three attempts to join a leader, each with a tick timeout of 1.2 s (syncLimit), a connection timeout
# of 1 s (cnxTimeout), and 3 s to synchronize (initLimit).
recovery: 16s
status: true
admin: [snapshot]
cluster-sizes: [1, 2, 3, 3, 3, 3, 3, 3, 3, 3, 4, 5, 5]
settings:
  log-level: {default: info, values: [warn, info, debug, trace]}
  version: 3.10.0
  reads: linearizable
  # The approximate maximum of transactions between snapshots.
  snap-count: 100000
  # The number of transactions that a leader keeps in memory for lagging followers.
  # Hunts go below ZooKeeper's own minimum of 500, so that short runs transfer snapshots.
  commit-log-count: 500
  # In kilobytes.
  preallocation: 65536
  # Whether a server starts although a power loss has emptied all its snapshots.
  trust-empty-snapshot: false
  # The milliseconds for which the log collects transactions before it syncs them.
  flush-delay: 0
  change-acls: false
  # Applies to requested snapshots.
  sync-snapshots: true
  # Bytes added to each value.
  padding: 0
  file-system: ext4
vary:
  snap-count: [30, 100000]
  commit-log-count: [10, 500, 500]
  preallocation: [16]
  trust-empty-snapshot: [false, true, true, true]
  flush-delay: [0, 100, 200]
  change-acls: [false, true]
  sync-snapshots: [true, false]
  padding: [0, 0, 3000]
  # ZooKeeper never syncs a directory, so with posix, lost files would hide all other findings.
  file-system: [ext4]
verify:
  - expect: valid
  - {set: {reads: local}, faults: "latency:target=n1,delay=1s,direction=inbound", expect: [stale-read, inconsistent-history]}
