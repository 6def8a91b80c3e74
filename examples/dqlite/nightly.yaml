# The workloads and faults of canonical/jepsen.dqlite: labrys suite run nightly.yaml
suite: dqlite
systems: [dqlite.yaml]
nodes: [3]
workloads: [list-append, set, bank]
faults: [partition, "latency,lose-packets", pause, stop, kill, disk-full, remove]
time: 30s
