# The masters replicate the highest volume ID. Each operation creates a volume, whose ID must be new.
name: seaweedfs
program: weed
install: [sh, "{here}/../../../systems/_build/install/conda.sh", "seaweedfs={version}"]
addresses: common
client-port: peer
ports: [grpc, volume, volume-grpc]
member-format: "{dial}.{grpc-port}"
start: >-
  {program} server -dir={data} -ip={peer-host} -master.port={peer-port} -master.port.grpc={grpc-port}
  -volume.port={volume-port} -volume.port.grpc={volume-grpc-port} -master.peers={all}
  -master.electionTimeout=1s -master.heartbeatInterval=100ms -master.resumeState=true
  -master.telemetry=false -master.volumeSizeLimitMB=1 -volume.max=100000
http:
  unique-ids.generate:
    request: GET /dir/assign?collection=c{unique}&writableVolumeCount=1
    replies: {'200 "fid":"(\d+),': "ok {match}"}
leader: {url: /cluster/status, is: '"IsLeader":true'}
setup: [{request: unique-ids.generate ready null, on: each}]
election-timeout: 6s
# An election, and the 15 s for which a new leader waits for volume servers (WarmupPulseMultiplier).
recovery: 25s
rate: 10
clients: 3
settings: {version: 4.18.0}
