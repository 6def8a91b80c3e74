# A tree of the MIT labs. Labrys replaces the words in capitals with what it finds in the tree.
# See docs/tutorials/labs.md.
name: lab
description: a Raft from the MIT 6.824 or 6.5840 labs
needs:
  go: "install Go 1.19 or later, such as Debian's package golang-go, or see https://go.dev/dl"
build: [sh, "{here}/../../simulator/goroutines/build.sh", lab, "{raft-directory}"]
driver: adapter
simulate: ["{build}/tool"]
# The course's tests allow five seconds for an election and ten for an agreement.
election-timeout: 1s
status: true
workload: cas-register
# The labs do not require a single node to work.
cluster-sizes: [3, 3, 3, 5]
settings:
  raft-directory: @DIRECTORY@
  through: @THROUGH@
  goroutine-delays: long
  busy-loops: ignore
  snapshot-entries: 10
vary:
  goroutine-delays: [none, short, long, long]
  # A busy loop ends the run, so most runs ignore it to find other bugs.
  busy-loops: [ignore, ignore, ignore, report]
  snapshot-entries: [3, 10, 1000]
# The labs' network drops, delays and reorders messages, but never duplicates them. Their persister
# is always durable.
does-not-tolerate:
  - duplicates
  - disk
  - kill: {through: [A, B]}
  - power-loss: {through: [A, B]}
