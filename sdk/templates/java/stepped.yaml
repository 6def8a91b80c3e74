# docs/reference/system-file.md in Labrys describes all fields.
name: @SYSTEM@
@BUILD@
driver: adapter
simulate: "{java-home}/bin/java -ea -XX:+UseSerialGC -cp @CLASSPATH@ @MAIN@"
election-timeout: 200ms  # the maximum, in virtual time
status: true             # the nodes report their state, so faults can wait for elections

# Passed to each node when it starts. Try --set reads=local, which causes stale reads.
settings:
  reads: log

# The runs of "labrys systems check --verify".
verify:
  - {expect: valid}
  - {set: {reads: local}, expect: [stale-read, inconsistent-history]}
