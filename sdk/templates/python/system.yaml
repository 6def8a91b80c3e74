# docs/reference/system-file.md in Labrys describes all fields.
name: @SYSTEM@
needs: {python3: install Python 3.15 or newer}
# Keeps the copy of the SDK in .labrys up to date.
vendor-sdk: python
driver: adapter
simulate: python3 -B {here}/node.py
environment:
  PYTHONPATH: "{here}/.labrys/sdk/python/src@PROJECT@"
  # Makes the order of sets repeatable.
  PYTHONHASHSEED: "0"
election-timeout: 200ms  # the maximum, in virtual time
status: true             # the nodes report their state, so faults can wait for elections

# Passed to each node when it starts. Try --set reads=local, which causes stale reads.
settings:
  reads: log

# The runs of "labrys systems check --verify".
verify:
  - {expect: valid}
  - {set: {reads: local}, expect: [stale-read, inconsistent-history]}
