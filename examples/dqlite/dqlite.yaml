# dqlite behind the server in this folder. It needs root, and Debian's packages libdqlite-dev and
# golang-github-canonical-go-dqlite-dev.
name: dqlite-sql
needs: {go: "install Go from https://go.dev/dl"}
build: env GO111MODULE=off GOPATH=/usr/share/gocode go build -C {here}/server -tags libsqlite3 -o {build}/server .
start: "{build}/server -data={data} -peer={peer} -api={client} -atomic={atomic}"
other-nodes: {arguments: "-join={others}"}
member-format: "{dial}"
addresses: ip
http:
  list-append.txn: {request: "POST /txn?key={key}", body: "{input}"}
  set.add: {request: "POST /add?key={key}", body: "{input}"}
  set.read: {request: "GET /set?key={key}"}
  bank.transfer: {request: "POST /transfer?key={key}", body: "{input}"}
  bank.read: {request: "GET /balances?key={key}"}
  create-tables: {request: POST /schema}
  remove: {request: "POST /remove?address={rest}"}
  # A node that starts empty adds and promotes itself.
  add: {request: "GET /role?address={rest}"}
  promote: {request: "GET /role?address={rest}", replies: {200 spare|stand-by: fail not yet a voter}}
  replies: {200: "ok {body}", 409: fail aborted}
leader: {url: /leader, is: '"Address":"{peer}"'}
setup: [{request: create-tables}, {request: "promote {id} {advertise}", on: each}]
admin: [members]
rejoin: []
tolerates: [membership-changes]
crash-messages: [Assertion]
# The server sets a network latency of 20 ms, of which dqlite waits 15 to 30 times.
election-timeout: 600ms
# go-dqlite tries a node for 15 s (AttemptTimeout), and may do so for two nodes.
recovery: 30s
rate: 50
settings: {atomic: true}
verify:
  - {expect: valid, workload: list-append}
  - {set: {atomic: false}, workload: bank, faults: latency, expect: [wrong-total]}
