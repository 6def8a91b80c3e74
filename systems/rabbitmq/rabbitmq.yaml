name: rabbitmq
description: RabbitMQ 4, with quorum queues
program: rabbitmq-server
install: [sh, "{here}/../_build/install/conda.sh", "rabbitmq-server={version}"]
# Whoever knows the cookie can run code as a node.
build: [sh, -c, 'sh "$0/../_build/gateway/build.sh" "$0" && umask 077 && od -An -N16 -tx1 /dev/urandom | tr -d " " >cookie', "{here}"]
settings:
  version: 4.2.5
  config: {type: file, description: "Further lines of rabbitmq.conf"}
  flags: {type: arguments, description: "Further flags of the Erlang runtime"}
  confirms: {default: true, description: "Whether publishers wait for confirms; otherwise they lose messages"}
  auto-ack: {default: false, description: "Whether consumers acknowledge on delivery, which loses messages"}
start: [sh, "{here}/start.sh", "{program}", "{peer-host}", "{peer-port}", "{flags}"]
environment:
  PEERS: "{all}"
  COOKIE_FILE: "{build}/cookie"
  HOME: "{data}"
  # Nodes share the processors, so their schedulers must not spin.
  ERL_FLAGS: >-
    -pa "{data}" -epmd_module static_epmd -start_epmd false +S 1 +sbwt none +sbwtdcpu none +sbwtdio none
  ERL_CRASH_DUMP_SECONDS: "0"
  RABBITMQ_NODENAME: "{id}@localhost"
  RABBITMQ_CONFIG_FILE: "{templates}/rabbitmq.conf"
  RABBITMQ_ENABLED_PLUGINS_FILE: "{data}/enabled_plugins"
  RABBITMQ_MNESIA_BASE: "{data}"
  RABBITMQ_LOG_BASE: "{data}"
  # This makes the start script replace itself with the runtime.
  RUNNING_UNDER_SYSTEMD: "true"
templates:
  rabbitmq.conf: |
    listeners.tcp.1 = {client}
    loopback_users = none
    log.console = true
    log.console.use_colors = off
    log.file = false
    cluster_formation.discovery_retry_limit = 300
    {config}
# A node serves clients only once it has reached a majority, which can take a long time.
ready: configured log handlers are now ACTIVE
start-timeout: 3m
setup:
  - {request: connect, on: each}
  # A new node does not survive a power loss: see docs/findings/rabbitmq/no-restart.md.
  - {run: [sync, -f, "{data}"], on: each}
# Elections follow a failure detector, which runs every five seconds.
election-timeout: 10s
# Erlang gives up a silent node after up to 75 s (net_ticktime), and an election may follow.
recovery: 90s
gateway: "{build}/gateway -listen={listen} -node={node} -confirms={confirms} -auto-ack={auto-ack}"
credentials: [tls, server-name, password]
operations: [work-queue]
workload: work-queue
files:
  log: "*/quorum/*/*.wal"
  snapshot: "*/quorum/*/*/snapshots/*/snapshot.dat"
cluster-sizes: [3]
verify:
  - {workload: work-queue, expect: valid}
  - {set: {auto-ack: true}, workload: work-queue, expect: [lost-write]}
