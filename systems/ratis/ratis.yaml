name: ratis
description: Apache Ratis, a Raft library in Java
library:
  name: org.apache.ratis:ratis-server
  versions: ["3.2", "3.3"]
maven:
  - org.apache.ratis:ratis-server:{library-version}
  - org.apache.ratis:ratis-grpc:{library-version}
  - org.apache.ratis:ratis-netty:{library-version}
  - org.apache.ratis:ratis-metrics-default:{library-version}
  - org.slf4j:slf4j-simple:2.0.18
build:
  - sh
  - "{here}/../_build/java-library/build.sh"
  - "{java-home}"
  - "{here}"
  - "{classpath}:{labrys-sdk-jar}"
  - "{library}"
  - ratis-server
  - org/apache/ratis/server/impl/RaftServerImpl.java
  - "false"
  - "{patches}"
  - "{sources}"
driver: jvm
start:
  - "{java-home}/bin/java"
  - -Xmx256m
  - -XX:+UseSerialGC
  - -XX:TieredStopAtLevel=1
  - "-Dorg.slf4j.simpleLogger.defaultLogLevel={log-level}"
  - -Dorg.slf4j.simpleLogger.showDateTime=true
  - "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS"
  - "-Dbarriers={barriers}"
  - "-Dreport-votes={report-votes}"
  - "-Draft.rpc.type={transport}"
  - "-Draft.server.leaderelection.pre-vote={pre-vote}"
  - "-Draft.server.log.appender.buffer.element-limit={batch-entries}"
  - "-Draft.server.log.appender.snapshot.chunk.size.max={snapshot-chunk}"
  - "-Draft.server.log.log-metadata.enabled={log-commit-index}"
  - -cp
  - "{build}/classes:{build}/modules:{build}/jars/*:{classpath}:{labrys-sdk-jar}"
  - RatisNode
  - "{id}"
  - "{peer-host}"
  - "{peer-port}"
  - "{client-host}"
  - "{client-port}"
  - "{data}"
  - "{reads}"
  - "{max-election-timeout}"
  - "{snapshot-threshold}"
  - "{preallocation}"
  - "{write-buffer}"
  - "{events}"
  - "{all}"
addresses: common
election-timeout: "{max-election-timeout}ms"
# A leader that has lost its majority starts no election for 10 s (leader.step-down.wait-time), and a
# leader waits for up to 7.5 s before it retries a follower (appender.retry.policy).
recovery: 20s
status: true
admin: [members, transfer, snapshot]
cluster-sizes: [1, 2, 3, 3, 3, 3, 3, 3, 4, 5]
tolerates:
  - membership-changes: {pre-vote: true}
settings:
  log-level: {default: info, values: [warn, info, debug, trace]}
  library: 3.3.0
  reads: log
  # In milliseconds. The minimum is half of it.
  max-election-timeout: 2000
  # The number of entries between snapshots. With 0, they are only taken on request.
  snapshot-threshold: 0
  preallocation: 4MB
  # An entry, or a batch for a follower, may have half of this size.
  write-buffer: 8MB
  transport: grpc
  pre-vote: true
  # With 0, only bytes limit a batch.
  batch-entries: 0
  snapshot-chunk: 16MB
  log-commit-index: true
  # Whether only a ready leader gets writes.
  barriers: true
  # Whether votes and acknowledgments are reported, through a wrapper of the transport.
  report-votes: true
  file-system: ext4
vary:
  max-election-timeout: [1000]
  snapshot-threshold: [0, 20, 50]
  preallocation: [16KB]
  write-buffer: [2MB]
  transport: [grpc, netty]
  pre-vote: [true, true, true, false]
  batch-entries: [0, 0, 8]
  snapshot-chunk: [64, 16MB]
  log-commit-index: [true, false]
  barriers: [true, false]
  # Ratis never syncs a directory, so with posix, lost files would hide other findings.
  file-system: [ext4]
verify:
  - expect: valid
  - {set: {reads: default}, faults: "pause:target=leader,interval=1s,duration=3s", expect: [stale-read, inconsistent-history]}
