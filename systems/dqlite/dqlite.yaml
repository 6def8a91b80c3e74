name: dqlite
description: dqlite, SQLite replicated by Raft, as the key/value store of its demo
program: dqlite-demo
needs:
  dqlite-demo: "install Debian's package go-dqlite"
# The first node bootstraps the cluster. The others join one at a time, because concurrent joins can
# find the database locked and exit.
start:
  - /bin/sh
  - -c
  - "[ -e {data}/info.yaml ] || sleep {number}; [ {number} = 1 ] || join=--join={others}; exec {program} --api={client} --db={peer} --dir={data} --verbose $join"
member-format: "{dial}"
http:
  get:
    request: GET /{key}
    replies: {"200 ^Error: sql: no rows in result set$": ok -, "200 ^(?!Error: )": "ok {body}"}
  # The node retries a put after losing the leader, so every error leaves the outcome unknown, even
  # "database is locked".
  put: {request: "PUT /{key}", body: "{value}", replies: {"200 ^(?!Error: )": ok}}
addresses: ip
# The demo has three voters however many nodes join, so a minority of more nodes can be its majority.
cluster-sizes: [3]
# dqlite sets 3 s in server.c, and adds a random time of up to as much.
election-timeout: 6s
# Two elections, and the 15 s for which go-dqlite tries a node (AttemptTimeout).
recovery: 30s
# The demo has no compare-and-set.
workload: register
settings:
  version: installed
