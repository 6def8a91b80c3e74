# See docs/reference/systems.md.
name: kraft
description: KRaft, the Raft library of Apache Kafka (simulated)
library:
  name: org.apache.kafka:kafka-raft
  versions: ["4.4"]
# The unnamed package, except for the functions that reject invalid calls of the library.
adapter-functions: '(?!Journal\.(appendAsFollower|read|truncateTo)\()[A-Z]'
maven:
  - org.apache.kafka:kafka-raft:{library-version}
  - org.slf4j:slf4j-simple:1.7.36
  - org.slf4j:slf4j-api:1.7.36
build:
  - sh
  - "{here}/../_build/java-library/build.sh"
  - "{java-home}"
  - "{here}"
  - "{classpath}:{labrys-sdk-jar}"
  - "{library}"
  - raft
  - org/apache/kafka/raft/KafkaRaftClient.java
  - "{coverage}"
driver: adapter
simulate:
  - "{java-home}/bin/java"
  - "@{build}/options"
  - -Xmx256m
  - -XX:+UseSerialGC
  - --sun-misc-unsafe-memory-access=allow
  - "-Dorg.slf4j.simpleLogger.defaultLogLevel={log-level}"
  - -Dorg.slf4j.simpleLogger.showThreadName=false
  - -Dorg.slf4j.simpleLogger.showShortLogName=true
  - -cp
  - "{build}/classes:{build}/modules:{build}/jars/*:{classpath}:{labrys-sdk-jar}"
  - KRaftNode
coverage:
  maven:
    - org.jacoco:org.jacoco.agent:jar:runtime:0.8.14
    - org.jacoco:org.jacoco.cli:0.8.14
  report: [sh, "{here}/../_build/java-library/coverage.sh", "{java-home}", "{classpath}", "{report}"]
# The fetch timeout, and then up to twice the election timeout.
election-timeout: 400ms
# The default recovery bound applies: the adapter sets the fetch and request timeouts to 200 ms.

status: true
settings:
  log-level: {default: warn, values: [warn, info, debug, trace]}
  library: 4.4.0
  # Whether the voters are stored in the log and can change (kraft.version=1).
  dynamic-quorum: "true"
  linger-ms: 2
  fetch-bytes: 1048576
  snapshot-entries: 10000
  # A planted bug in the adapter: the log ignores requests to flush it.
  skip-flush: "false"
vary:
  dynamic-quorum: ["true", "true", "false"]
  linger-ms: [0, 2, 10]
  fetch-bytes: [200, 4096, 1048576]
  snapshot-entries: [50, 10000]
tolerates:
  - idle-periods
  - partial-partitions
  - stalled-disks
  - membership-changes: {dynamic-quorum: "true"}
verify:
  - expect: valid
  - set: {skip-flush: true}
    expect: [log-durability, vote-durability, monotone-term, lost-write]
