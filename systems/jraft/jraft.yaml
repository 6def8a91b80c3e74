name: jraft
description: SOFAJRaft, a Raft library in Java
library:
  name: com.alipay.sofa:jraft-core
  versions: ["1.3", "1.4"]
maven:
  - com.alipay.sofa:jraft-core:{library-version}
  - org.slf4j:slf4j-simple:1.7.36
build:
  - sh
  - "{here}/../_build/java-library/build.sh"
  - "{java-home}"
  - "{here}"
  - "{classpath}:{labrys-sdk-jar}"
  - "{library}"
  - jraft-core
  - com/alipay/sofa/jraft/Node.java
  - "false"
  - "{patches}"
  - "{sources}"
driver: jvm
start:
  - "{java-home}/bin/java"
  - -Xmx256m
  - -XX:+UseSerialGC
  - -XX:TieredStopAtLevel=1
  # Releases before 1.4.1 access the array of an ArrayList, and the cause of a Throwable.
  - --add-opens=java.base/java.util=ALL-UNNAMED
  - --add-opens=java.base/java.lang=ALL-UNNAMED
  - "-Dorg.slf4j.simpleLogger.defaultLogLevel={log-level}"
  - -Dorg.slf4j.simpleLogger.showDateTime=true
  - "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS"
  - "-Dbatch-bytes={batch-bytes}"
  - "-Dsnapshot-chunk-bytes={snapshot-chunk-bytes}"
  - "-Dpipeline={pipeline}"
  - "-Dbarriers={barriers}"
  - "-Dinit-delay={init-delay}"
  - "-Dreport-votes={report-votes}"
  - -cp
  - "{build}/classes:{build}/modules:{build}/jars/*:{classpath}:{labrys-sdk-jar}"
  - JraftNode
  - "{peer-host}"
  - "{peer-port}"
  - "{client-host}"
  - "{client-port}"
  - "{data}"
  - "{reads}"
  - "{max-election-timeout}"
  - "{snapshot-interval}"
  - "{events}"
  - "{all}"
# Otherwise, each killed node leaves a copy of the native library in the temporary directory.
environment:
  ROCKSDB_SHAREDLIB_DIR: "{data}"
replaced-in-simulation: [the log storage on RocksDB]
addresses: common
member-format: "{dial}"
election-timeout: "{max-election-timeout}ms"
# Two elections, and two requests that time out after 5 s (rpcDefaultTimeout). This does not cover the
# five minutes of rpcInstallSnapshotTimeout.
recovery: 14s
status: true
admin: [members, transfer, snapshot]
cluster-sizes: [1, 2, 3, 3, 3, 3, 4, 5]
settings:
  log-level: {default: info, values: [warn, info, debug, trace]}
  library: 1.4.1
  reads: linearizable
  # In milliseconds. The minimum is half of it.
  max-election-timeout: 2000
  # In seconds. The library has no threshold in entries.
  snapshot-interval: 3600
  batch-bytes: 524288
  snapshot-chunk-bytes: 131072
  pipeline: true
  # Whether a write precedes each membership change.
  barriers: true
  # In milliseconds. Unless it is 0, the ports open before the node starts.
  init-delay: 0
  # Whether votes and acknowledgments are reported, through a subclass of the node.
  report-votes: true
vary:
  max-election-timeout: [1000]
  snapshot-interval: [1, 3600]
  batch-bytes: [128, 524288]
  snapshot-chunk-bytes: [128, 131072]
  pipeline: [true, true, false]
  barriers: [true, false]
  init-delay: [0, 1, 250]
tolerates: [membership-changes]
verify:
  - expect: valid
  - {set: {reads: local}, expect: [stale-read, inconsistent-history]}
