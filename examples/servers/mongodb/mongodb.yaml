name: mongodb
program: mongod
install: [sh, "{here}/../../../systems/_build/install/conda.sh", "mongodb={version}"]
build: python3 -m pip install --quiet --target {build} pymongo==4.20.3
addresses: common
client-port: peer
member-format: "{dial}"
start: >-
  {program} --replSet rs --dbpath {data} --bind_ip {peer-host} --port {peer-port} --nounixsocket
  --wiredTigerCacheSizeGB 0.25 --oplogSize 50 --setParameter diagnosticDataCollectionEnabled=false
gateway: env PYTHONPATH={build}:{here}/../../../sdk/templates/gateway/python python3 -B {here}/gateway.py {listen-port} {direct} {reads} {cluster}
leader: {log: '"newState":"PRIMARY","oldState"', until: '"oldState":"PRIMARY"'}
setup: [{request: "initiate {all}", on: each}, {request: put ready 1, on: each}]
election-timeout: 3s
# The timers in gateway.py: after an election (2 s, and another if it is split), the driver may wait
# for a cut connection (socketTimeoutMS, 5 s), and then look for the primary (2 s).
recovery: 15s
rate: 50
settings: {version: 8.0.23, reads: readConcernLevel=linearizable}
verify:
  - {expect: valid}
  - {set: {reads: readPreference=secondary}, workload: register, faults: latency, expect: [stale-read, inconsistent-history]}
