# See docs/how-to/write-an-adapter.md in the Labrys repository.
name: @NAME@
# To use libraries, list them under "maven", and add {classpath} to both class paths.
build: "{java-home}/bin/javac -cp {labrys-classpath} -d {build} {here}/RaftNode.java"
simulate: "{java-home}/bin/java -XX:+UseSerialGC -cp {build}:{labrys-classpath} RaftNode"
election-timeout: 200ms  # the maximum, in virtual time
status: true             # the nodes report their state, so faults can wait for elections

# Passed to each node when it starts. Try --set reads=local, which causes stale reads.
settings:
  reads: log

# The runs of "labrys systems check --verify".
verify:
  - {expect: valid}
  - {set: reads=local, expect: invalid}
