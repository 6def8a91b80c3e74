# See docs/how-to/write-an-adapter.md in the Labrys repository.
name: @NAME@
needs: {python3: install Python 3.8 or newer}
simulate: python3 -B {here}/node.py
election-timeout: 200ms  # the maximum, in virtual time
status: true             # the nodes report their state, so faults can wait for elections

# Passed to each node when it starts. Try --set reads=local, which causes stale reads.
settings:
  reads: log

# The runs of "labrys systems check --verify".
verify:
  - {expect: valid}
  - {set: reads=local, expect: invalid}
