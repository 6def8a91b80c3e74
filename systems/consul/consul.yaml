name: consul
description: HashiCorp Consul, a service registry with a key/value store
program: consul
install: [sh, "{here}/../_build/install/conda.sh", "consul={version}"]
version: [sh, -c, '"$0" version | sed "s/^Consul v//"', "{program}"]
# Production election timing; dead servers stay members; no requests leave the machine.
start: >-
  {program} agent -server -bootstrap-expect={cluster-size} -node={id} -data-dir={data} -bind={peer-host}
  -client={client-host} -http-port={client-port} -dns-port=-1 -serf-wan-port=-1 -disable-host-node-id
  -retry-interval=1s "-hcl=performance { raft_multiplier = 1 }" "-hcl=autopilot { cleanup_dead_servers = false }"
  "-hcl=disable_update_check = true" {others}
member-format: "-retry-join={dial-host}"
addresses: ip
http:
  headers: {X-Consul-Token: "{password}"}
  get:
    request: GET /v1/kv/{key}?{reads}
    replies: {200: "ok {/0/Value|from-base64}", 404: ok -}
    version: "{/0/ModifyIndex}"
  put: {request: "PUT /v1/kv/{key}", body: "{value}", replies: {200 true: ok}}
  create: {request: "PUT /v1/kv/{key}?cas=0", body: "{value}", replies: {200: "ok {body}"}}
  cas: {request: "PUT /v1/kv/{key}?cas={version}", body: "{value}", replies: {200: "ok {body}"}}
  # Only these errors guarantee that a request never reached a leader's log.
  replies: {500 No cluster leader|node is not the leader|No path to datacenter: fail not-leader}
leader: {url: /v1/agent/self, is: '"state":\s*"Leader"', term: '"term":\s*"(\d+)"'}
credentials: [tls, server-name, password]
log-patterns: {snapshot-transfer: Installed remote snapshot, compaction: compacting logs}
election-timeout: 2s
# Consul uses hashicorp/raft: see the bound in hashicorp-raft.yaml.
recovery: 30s
settings:
  version: installed
  reads: consistent
verify:
  - expect: valid
  - {set: {reads: stale}, faults: "isolate:target=leader,direction=both", expect: [stale-read, inconsistent-history]}
