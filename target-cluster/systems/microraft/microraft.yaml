# See docs/guide/other-systems.md.
name: microraft
description: MicroRaft, a Raft library in Java (simulated)
maven:
  - io.microraft:microraft:{version}
  - org.slf4j:slf4j-jdk14:2.0.17
  - org.slf4j:slf4j-api:2.0.17
build:
  - "{java-home}/bin/javac"
  - -d
  - "{build}"
  - -cp
  - "{library}:{classpath}:{labrys-classpath}"
  - "{here}/Codec.java"
  - "{here}/Journal.java"
  - "{here}/KeyValueMachine.java"
  - "{here}/MicroRaftNode.java"
  - "{here}/Reporter.java"
simulate:
  - "{java-home}/bin/java"
  - -Xmx256m
  - -XX:+UseSerialGC
  - -XX:TieredStopAtLevel=1
  - -cp
  - "{build}:{library}:{classpath}:{labrys-classpath}"
  - MicroRaftNode
  - "{library}"
election-timeout: 200ms
status: true
settings:
  version: "0.9"
  # The absolute path of a working copy's classes, which take precedence over the release.
  library: none
  # log, or a QueryPolicy. Only log and linearizable are meant to be linearizable.
  reads: linearizable
  snapshot-threshold: "100"
  batch-size: "1000"
  max-pending-entries: "100"
  snapshots-from-followers: "true"
vary:
  reads: [linearizable, log]
  snapshot-threshold: ["3", "10", "100", "5000", "5000"]
  batch-size: ["1", "10", "1000"]
  max-pending-entries: ["10", "100"]
  snapshots-from-followers: ["true", "false"]
# Not membership-changes: a removed node terminates, and can't rejoin under the same identity.
tolerates: [idle-periods, partial-partitions]
