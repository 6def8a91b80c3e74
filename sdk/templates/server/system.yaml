# Describes a system for Labrys. Try it with: labrys run @NAME@/@NAME@.yaml --nodes 3 --faults kill,pause
# docs/reference/system-file.md in Labrys describes all fields.
name: @NAME@

# The commands that build and start a node. Labrys replaces the placeholders in braces. Use {others}
# or {all} for the addresses of the peers, and {peer} for the address to listen on for them.
@COMMANDS@

# The maximum election timeout of your implementation.
election-timeout: 500ms

# Set to true once your nodes support the 'status' request, so that hunts can target elections.
status: false

# The default faults. Partitions and latency have no effect until your nodes communicate, so a run
# with them is inconclusive until then.
faults: "partition,latency,pause,kill:interval=1s..2s,duration=1s..2s"

# Settings with their defaults. 'labrys run --set data-after-a-crash=lost' overrides one.
settings:
  data-after-a-crash: kept

# Configurations with known verdicts, for 'labrys systems check --verify'. Include a deliberately broken one
# to confirm that the tests can detect a bug.
verify:
  - {expect: valid}
  - {set: {data-after-a-crash: lost}, faults: "kill:target=all", expect: [lost-write, stale-read, inconsistent-history]}
