suite: kv
systems: [kv.yaml]
nodes: [3]
workloads: [register]
faults: ["partition:target=leader", "kill:target=all"]
time: 15s
