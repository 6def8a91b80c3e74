# See docs/reference/systems.md.
name: hashicorp-raft-server
description: HashiCorp's Raft library, with its TCP transport, on real processes
library:
  name: github.com/hashicorp/raft
  versions: ["1.6", "1.7"]
needs:
  go: "install Go 1.20 or later; see https://go.dev/dl"
build: [sh, "{here}/build.sh", "{library}"]
start:
  - "{build}/node"
  - -id={id}
  - -peer={peer}
  - -client={client}
  - -data={data}
  - -reads={reads}
  - -max-election-timeout={max-election-timeout}ms
  - -snapshot-threshold={snapshot-threshold}
  - "{all}"
addresses: common
election-timeout: "{max-election-timeout}ms"
status: true
admin: [members, transfer, snapshot]
settings:
  library: 1.7.3
  reads: log
  # In milliseconds. The minimum is half of it.
  max-election-timeout: 2000
  snapshot-threshold: 8192
vary:
  max-election-timeout: [600]
  snapshot-threshold: [100, 8192]
tolerates: [membership-changes]
verify:
  - expect: valid
  - {set: reads=local, expect: invalid}
