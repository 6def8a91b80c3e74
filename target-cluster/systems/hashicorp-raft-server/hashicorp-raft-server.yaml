# See docs/guide/other-systems.md.
name: hashicorp-raft-server
description: HashiCorp's Raft library, with its TCP transport, on real processes
needs:
  go: "install Debian's packages golang-go and golang-github-hashicorp-raft-dev"
build:
  - env
  - GO111MODULE=off
  - GOFLAGS=
  - CGO_ENABLED=0
  - GOPATH={gopath}
  - go
  - build
  - -trimpath
  - -o
  - "{build}/node"
  - "{here}/main.go"
  - "{here}/machine.go"
  - "{here}/store.go"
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
  # Contains the library and its dependencies. This one is from golang-github-hashicorp-raft-dev.
  gopath: /usr/share/gocode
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
