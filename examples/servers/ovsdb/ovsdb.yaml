name: ovsdb
needs: {ovsdb-server: install Debian's package openvswitch-common, python3: install Python}
version: ovsdb-server --version
addresses: common
member-format: "tcp:{dial}"
first-node: {init: "ovsdb-tool create-cluster kv.db {here}/schema.json tcp:{advertise}"}
other-nodes: {init: "ovsdb-tool join-cluster kv.db kv tcp:{advertise} {others}"}
start: ovsdb-server kv.db --remote=ptcp:{client-port}:{client-host} --unixctl={data}/control -vconsole:info -vsyslog:off
gateway: env PYTHONPATH={here}/../../../sdk/templates/gateway/python python3 -B {here}/gateway.py {listen-port} {node-host} {node-port} {reads}
leader: {run: "ovs-appctl -t {data}/control cluster/status kv", is: "Role: leader", term: 'Term: (\d+)'}
setup: [{request: put ready 1, on: each}]
election-timeout: 2s
# A follower retries a write if any other has come first, so it starves under a higher load.
rate: 30
settings: {reads: log}
verify:
  - {expect: valid}
  - {set: {reads: local}, workload: register, faults: "latency:target=one,direction=inbound,delay=500ms", expect: [stale-read, inconsistent-history]}
