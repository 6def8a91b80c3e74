name: mongodb
description: MongoDB, a document database, as a replica set
needs:
  mongod: "install MongoDB, such as conda-forge's package mongodb"
version: mongod --version
maven:
  - org.mongodb:mongodb-driver-sync:5.2.1
  - org.slf4j:slf4j-nop:2.0.18
build:
  - "{java-home}/bin/javac"
  - -d
  - "{build}"
  - -cp
  - "{classpath}:{labrys-sim-jar}"
  - "{here}/MongoNode.java"
start:
  - "{java-home}/bin/java"
  - -Xmx128m
  - -XX:+UseSerialGC
  - -XX:TieredStopAtLevel=1
  - -cp
  - "{classpath}:{build}:{labrys-sim-jar}"
  - MongoNode
  - "{client-host}"
  - "{client-port}"
  - "{data}"
  - "{reads}"
  - "{peer}"
  - "{all}"
member-format: "{dial}"
addresses: common
election-timeout: 2s
status: true
settings:
  reads: linearizable
verify:
  - expect: valid
  - {set: reads=local, faults: "pause:target=leader,interval=1s,duration=4s", expect: invalid}
