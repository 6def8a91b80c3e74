name: jgroups-raft
description: JGroups-raft, a Raft library in Java
maven:
  - org.jgroups:jgroups-raft:{version}
build:
  - "{java-home}/bin/javac"
  - -J-XX:TieredStopAtLevel=1
  - -g
  - -proc:none
  - -d
  - "{build}"
  - -cp
  - "{classpath}:{labrys-sdk-jar}"
  - "{here}/JgroupsNode.java"
driver: jvm
start:
  - "{java-home}/bin/java"
  - -Xmx256m
  - -XX:+UseSerialGC
  - -XX:TieredStopAtLevel=1
  - -Djava.net.preferIPv4Stack=true
  - -Djgroups.use.jdk_logger=true
  - "-Dlog-level={log-level}"
  - "-Djava.util.logging.SimpleFormatter.format=%1$tT.%1$tL %4$s %5$s%6$s%n"
  - -cp
  - "{classpath}:{build}:{labrys-sdk-jar}"
  - JgroupsNode
  - "{id}"
  - "{client-host}"
  - "{client-port}"
  - "{data}"
  - "{reads}"
  - "{failover-time}"
  - "{resend}"
  - "{max-log-size}"
  - "{all}"
addresses: ip
election-timeout: "{failover-time}ms"
# Two rounds of a failover and a merge, for which the node's protocol stack needs up to 5 s.
recovery: 14s
status: true
admin: [members, snapshot]
cluster-sizes: [1, 2, 3, 3, 3, 3, 4, 5]
tolerates: [membership-changes]
settings:
  log-level: {default: info, values: [info, debug, trace]}
  version: 1.1.4.Final
  reads: log
  # With idle, the library's own behavior, a follower does not catch up under load.
  resend: always
  # In milliseconds. There is no election timer: a node is suspected after half of this time, and an
  # election follows.
  failover-time: 2000
  # The bytes of commands between snapshots.
  max-log-size: 1000000
vary:
  failover-time: [1000]
  max-log-size: [400, 1000000]
verify:
  - {workload: register, faults: "isolate:target=leader,direction=both,interval=2s,duration=8s", expect: valid}
  - {set: {reads: async}, workload: register, faults: "isolate:target=leader,direction=both,interval=2s,duration=8s", expect: [stale-read, inconsistent-history]}
