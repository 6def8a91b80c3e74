# labrys-raft on processes, seen only through a system file, the line protocol and an events file, like
# any other server. "mutants --system labrys-raft-server --deploy processes" measures what that finds.
name: labrys-raft-server
description: labrys-raft behind the line protocol, with events
build:
  - "{java-home}/bin/javac"
  - -d
  - "{build}"
  - -cp
  - "{labrys-classpath}"
  - "{here}/RaftServer.java"
start:
  - "{java-home}/bin/java"
  - -Xmx256m
  - -XX:+UseSerialGC
  - -XX:TieredStopAtLevel=1
  - -XX:-UsePerfData
  - -cp
  - "{build}:{labrys-classpath}"
  - RaftServer
  - "{id}"
  - "{data}"
  - "{peer}"
  - "{others}"
  - --
  - "{client-host}"
  - "{client-port}"
  - "{events}"
  - "{report-events}"
  - mutant={mutant}
  - reads={reads}
  - pre-vote={pre-vote}
  - check-quorum={check-quorum}
  - no-op={no-op}
  - snapshot-entries={snapshot-entries}
  - batch-entries={batch-entries}
  - pipeline={pipeline}
  - heartbeat=40ms
  - election-min=150ms
  - election-max=300ms
election-timeout: 300ms
status: true
framing: labrys
admin: [members, transfer]
files: {log: data/log, snapshot: data/snapshot, vote: data/state}
settings:
  mutant: none
  report-events: true
  reads: index
  pre-vote: true
  check-quorum: true
  no-op: true
  snapshot-entries: 200
  batch-entries: 1000
  pipeline: 64
# check-quorum and no-op are enabled if the read mode requires them.
vary:
  reads: [index, index, lease, lease, log]
  pre-vote: [true, true, false]
  check-quorum: [true, false]
  no-op: [true, true, true, false]
  snapshot-entries: [0, 5, 20, 200]
  # With single entries, a slow machine can't keep up with the clients.
  batch-entries: [4, 20, 1000]
  pipeline: [1, 8, 64]
tolerates:
  - damaged-files
  - idle-periods: {no-op: true}
  - partial-partitions: {pre-vote: true, check-quorum: true}
  - membership-changes: {pre-vote: true}
  - membership-changes: {check-quorum: true}
verify:
  - {expect: valid}
  - {set: reads=local, expect: invalid}
