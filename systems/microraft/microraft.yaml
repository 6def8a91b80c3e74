# See docs/reference/systems.md.
name: microraft
description: MicroRaft, a Raft library in Java (simulated)
library:
  name: io.microraft:microraft
  versions: ["0.7", "0.9"]
# The unnamed package, except for the function that rejects invalid calls of the library.
adapter-functions: '(?!MicroRaftNode\.send\()[A-Z]'
maven:
  - io.microraft:microraft:{library-version}
  - org.slf4j:slf4j-simple:2.0.17
  - org.slf4j:slf4j-api:2.0.17
  # The library's sources need these annotations to compile.
  - com.google.code.findbugs:annotations:3.0.1
build:
  - sh
  - "{here}/../_build/java-library/build.sh"
  - "{java-home}"
  - "{here}"
  - "{classpath}:{labrys-sdk-jar}"
  - "{library}"
  - microraft
  - io/microraft/RaftNode.java
  - "{coverage}"
  - "{patches}"
  - "{sources}"
driver: adapter
simulate:
  - "{java-home}/bin/java"
  - "@{build}/options"
  - -Xmx256m
  - -XX:+UseSerialGC
  - -XX:TieredStopAtLevel=1
  - "-Dorg.slf4j.simpleLogger.defaultLogLevel={log-level}"
  - -Dorg.slf4j.simpleLogger.showThreadName=false
  - -Dorg.slf4j.simpleLogger.showShortLogName=true
  - -cp
  - "{build}/classes:{build}/modules:{build}/jars/*:{classpath}:{labrys-sdk-jar}"
  - MicroRaftNode
coverage:
  maven:
    - io.microraft:microraft:jar:sources:{library-version}
    - org.jacoco:org.jacoco.agent:jar:runtime:0.8.14
    - org.jacoco:org.jacoco.cli:0.8.14
  report: [sh, "{here}/../_build/java-library/coverage.sh", "{java-home}", "{classpath}", "{report}"]
election-timeout: 200ms
# The default recovery bound applies: the heartbeat timeout is 150 ms at the adapter's speed.

status: true
settings:
  log-level: {default: warn, values: [warn, info, debug, trace]}
  library: "0.9"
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
tolerates: [idle-periods, partial-partitions, stalled-disks, new-nodes, replacements]
