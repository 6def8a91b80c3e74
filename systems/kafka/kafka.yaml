name: kafka
description: Apache Kafka, with three KRaft controllers and three brokers
maven:
  - org.slf4j:slf4j-simple:1.7.36
  - org.apache.kafka:kafka_2.13:{version}
build:
  - "{java-home}/bin/javac"
  - -J-XX:TieredStopAtLevel=1
  - -proc:none
  - -d
  - "{build}"
  - -cp
  - "{classpath}:{labrys-classpath}"
  - "{here}/KafkaNode.java"
  - "{here}/KafkaClients.java"
  - "{here}/StreamClient.java"
  - "{here}/Leaders.java"
settings:
  version: {default: 4.4.0, type: version}
  acks: {default: all, values: [all, "1"], description: "With 1, a failover loses messages"}
  partitions: {default: 6, description: "The partitions of the topic, each with three replicas"}
  config: {type: file, description: "Further lines of server.properties"}
start:
  - "{java-home}/bin/java"
  - -Xms32m
  - -Xmx384m
  - -XX:+UseSerialGC
  - -XX:TieredStopAtLevel=1
  - -Dorg.slf4j.simpleLogger.showDateTime=true
  - -Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS
  - -cp
  - "{classpath}:{build}"
  - KafkaNode
  - "{templates}/common.properties"
  - "{templates}/role.properties"
templates:
  common.properties: |
    process.roles={role}
    node.id={number}
    log.dirs={data}/log
    controller.quorum.voters={all-controller}
    controller.listener.names=CONTROLLER,STATUS
    inter.broker.listener.name=BROKER
    listener.security.protocol.map=CONTROLLER:PLAINTEXT,STATUS:PLAINTEXT,BROKER:PLAINTEXT,CLIENT:PLAINTEXT
    # By default, a broker exits if it can't reach the controllers within a minute of its start.
    initial.broker.registration.timeout.ms=3600000
    auto.create.topics.enable=false
    min.insync.replicas=2
    broker.heartbeat.interval.ms=500
    broker.session.timeout.ms=3000
    replica.lag.time.max.ms=3000
    log.cleaner.dedupe.buffer.size=2000000
    log.index.size.max.bytes=65536
    {config}
roles:
  controller:
    nodes: 3
    serves-clients: false
    templates:
      role.properties: |
        listeners=CONTROLLER://{peer},STATUS://{client}
  broker:
    nodes: 3
    templates:
      role.properties: |
        listeners=BROKER://{peer},CLIENT://{client}
        advertised.listeners=BROKER://{advertise},CLIENT://{client-proxy}
groups:
  # A partition needs min.insync.replicas brokers, and the controllers to choose its leader.
  partition: {quorum: 2, in-sync: true, depends-on: [quorum]}
group-status: true
# Brokers learn each other's addresses from the controllers.
addresses: common
member-format: "{number}@{dial}"
# A broker opens its ports only once it has reached the controllers.
ready: "labrys: starting Kafka"
start-timeout: 2m
client: {class: KafkaClients, classpath: ["{build}", "{classpath}"], finds-leader: true}
operations: [stream]
workload: "stream:keys=6"
# The fetch timeout of 2 s, and an election timeout of up to 2 s.
election-timeout: 4s
# A follower gives up a silent leader after replica.socket.timeout.ms, which is 30 s.
recovery: 45s
client-timeout: 5s
clients: 6
rate: 60
# A restart takes several seconds, so more frequent faults would leave little time for clients.
faults: partition:interval=10s..60s,latency:interval=10s..60s,kill:interval=15s..90s,pause:interval=10s..60s
# Kafka relies on replication instead of fsync.
does-not-tolerate: [power-loss]
verify:
  - {workload: "stream:keys=6", expect: valid}
  - {workload: "stream:keys=6", set: {acks: 1}, faults: "isolate:target=leader@partition", expect: [lost-write, offset-conflict]}
