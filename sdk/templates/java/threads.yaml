# docs/reference/system-file.md in Labrys describes all fields.
name: @SYSTEM@
@BUILD@
driver: jvm
start:
  - "{java-home}/bin/java"
  - -ea
  - -XX:+UseSerialGC
  - -Dnode.id={id}              # n1, n2, ...
  - -Dnode.data={data}          # the directory for its files
  - -Dnode.peer={peer}          # HOST:PORT on which to listen for the other nodes
  - -Dnode.members={all}        # n1=HOST:PORT,n2=HOST:PORT,...
  - -Dnode.client-host={client-host}
  - -Dnode.client-port={client-port}
  - -Dnode.data-after-a-crash={data-after-a-crash}
  - -cp
  - "@CLASSPATH@"
  - @MAIN@
# With --deploy processes, the same server runs on real processes.
prefer-simulation: true
# Needed outside of the simulator if nodes pass on each other's addresses.
# addresses: common

# The maximum election timeout of your implementation.
election-timeout: 500ms

# Set to true once your nodes support the 'status' request, so that hunts can target elections.
status: false

# The default faults. Partitions and latency have no effect until your nodes communicate, so kills
# are made frequent enough to occur in every run.
faults: "partition,latency,pause,kill:interval=1s..2s,duration=1s..2s"

# Settings with their defaults. 'labrys run --set data-after-a-crash=lost' overrides one.
settings:
  data-after-a-crash: kept

# Configurations with known verdicts, for 'labrys systems check --verify'. Include a deliberately broken one
# to confirm that the tests can detect a bug.
verify:
  - {expect: valid}
  - {set: {data-after-a-crash: lost}, faults: "kill:target=all", expect: [lost-write, stale-read, inconsistent-history]}
