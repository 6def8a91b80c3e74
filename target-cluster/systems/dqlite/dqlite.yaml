name: dqlite
description: dqlite, SQLite replicated by Raft, as the key/value store of its demo
needs:
  dqlite-demo: "install Debian's package go-dqlite"
build: "{java-home}/bin/javac -cp {labrys-sim-jar} -d {build} {here}/DqliteGateway.java"
# The first node bootstraps the cluster. The others join one at a time, because concurrent joins can
# find the database locked and exit.
start:
  - /bin/sh
  - -c
  - "[ -e {data}/info.yaml ] || sleep {number}; [ {number} = 1 ] || join=--join={others}; exec dqlite-demo --api={client} --db={peer} --dir={data} --verbose $join"
member-format: "{dial}"
gateway:
  - "{java-home}/bin/java"
  - -Xmx128m
  - -XX:+UseSerialGC
  - -XX:TieredStopAtLevel=1
  - -cp
  - "{build}:{labrys-sim-jar}"
  - DqliteGateway
  - "{listen-host}"
  - "{listen-port}"
  - "{node}"
addresses: ip
election-timeout: 2s
# The demo has no compare-and-set.
workload: register
