name: consul
description: HashiCorp Consul, a service registry with a key/value store
program: consul
install: [sh, "{here}/../_build/install/conda.sh", "consul={version}"]
version: [sh, -c, '"$0" version | sed "s/^Consul v//"', "{program}"]
build: [sh, "{here}/../_build/gateway/build.sh", "{here}"]
start:
  - "{program}"
  - agent
  - -server
  - -bootstrap-expect=3
  - -node={id}
  - -data-dir={data}
  - -bind={peer-host}
  - -client={client-host}
  - -http-port={client-port}
  - -dns-port=-1
  - -serf-wan-port=-1
  - -disable-host-node-id
  - -retry-interval=1s
  # Use production election timing, keep dead servers as members, and make no external requests.
  - -hcl=performance { raft_multiplier = 1 }
  - -hcl=autopilot { cleanup_dead_servers = false }
  - -hcl=disable_update_check = true
  - "{others}"
member-format: "-retry-join={dial-host}"
gateway: "{build}/gateway -listen={listen} -node={node} -reads={reads}"
credentials: [tls, server-name, password]
addresses: ip
log-patterns: {snapshot-transfer: Installed remote snapshot, compaction: compacting logs}
election-timeout: 2s
# Consul uses hashicorp/raft: see the bound in hashicorp-raft.yaml.
recovery: 30s
status: true
settings:
  version: installed
  reads: consistent
verify:
  - expect: valid
  - {set: {reads: stale}, faults: "isolate:target=leader,direction=both", expect: [stale-read, inconsistent-history]}
