# Apache Ignite 3 has a Raft group for each partition, and promises strict serializability.
# docs/findings/ignite explains what runs of this version find.
name: ignite
settings:
  version: {default: 3.1.0, type: version}
  config: {type: file, description: Further lines of the configuration}
maven:
  - org.apache.ignite:ignite-runner:{version}
  - org.apache.ignite:ignite-client:{version}
build: >-
  {java-home}/bin/javac -proc:none -cp {classpath}:{labrys-classpath} -d {build}
  {here}/IgniteClients.java {here}/IgniteSetup.java
# A node advertises the IP address that it listens on, so no proxy fits between nodes.
addresses: ip
member-format: '"{dial}"'
start: >-
  {java-home}/bin/java @{here}/jvm.options -Djava.io.tmpdir={data} -Dmicronaut.server.host={admin-host}
  -cp {classpath} org.apache.ignite.internal.app.IgniteRunner
  --node-name {id} --config-path {data}/node.conf --work-dir {data}/work
# A node rewrites its configuration file.
init: cp {templates}/node.conf {data}
templates:
  node.conf: |
    ignite.network.port = {peer-port}
    ignite.network.listenAddresses = ["{peer-host}"]
    ignite.network.nodeFinder.type = STATIC
    ignite.network.nodeFinder.netClusterNodes = [{all}]
    ignite.clientConnector.port = {client-port}
    ignite.clientConnector.listenAddresses = ["{client-host}"]
    ignite.rest.port = {admin-port}
    ignite.storage.profiles.default.engine = aipersist
    ignite.storage.profiles.default.sizeBytes = 268435456
    {config}
# The client port opens only once the cluster is initialized.
ready: Components started
start-timeout: 4m
setup:
  - run: "{java-home}/bin/java -XX:TieredStopAtLevel=1 -cp {build}:{classpath} IgniteSetup {admin} {client}"
client: {class: IgniteClients, classpath: ["{build}", "{classpath}"]}
operations: [list-append]
level: strict-serializable
leader:
  # The partitions of the default zone have only one replica, and no data.
  log: 'become leader of group, term=\d+, conf=\w+,\w'
  until: Replicator is going to quit
  group: '[Nn]ode[ =]<([^/>]+)/'
  term: 'term=(\d+)'
cluster-sizes: [3]
election-timeout: 10s
# Locks last for the transaction timeout of 30 s, and a request may wait 60 s for a primary replica.
recovery: 100s
client-timeout: 10s
clients: 6
rate: 20
# A node takes half a minute to rejoin, so more frequent faults would leave no time for transactions.
faults: partition:interval=30s..4m,kill:interval=30s..4m,pause:interval=30s..4m
# raft.fsync is off by default.
does-not-tolerate: [power-loss]
