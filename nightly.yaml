# The suite by which Labrys tests itself: ./labrys suite run nightly.yaml
# The nodes run in containers, and their traffic passes through Shopify's Toxiproxy.
# Go builds etcd and NATS. Without a Docker engine, add --deploy processes.
suite: nightly
time: 30s
deploy: containers
systems:
  - {system: labrys-raft, workloads: [mixed, register, list-append, queue, fencing]}
  - {system: etcd, workloads: [mixed, register, list-append, revision, watch]}
  # Pauses are left out, because they often end leases early: see docs/findings/etcd/early-expiry.md.
  - {system: etcd, workloads: [lease], faults: [partition, latency, kill]}
  - {system: etcd, workloads: [register], faults: [gray-failures], set: {pre-vote: true}}
  - system: nats
    # Otherwise NATS is known to lose messages: see docs/findings.
    set: {sync-interval: always, damaged-files: false}
    workloads: [mixed, register, list-append, stream, work-queue]
faults:
  - partition
  - latency
  - pause
  - kill
  - sleep stall: stall-timers:target=leader,duration=1400ms
  - clock
  - disk-slow,disk-stall,disk-error
  - hunt
nodes: [3]
known:
  - {finding: incomplete-event, version: 3.7.5, issue: docs/findings/etcd/missing-prev-kv.md}
  # A hunt may still combine leases with pauses.
  - {finding: early-expiry, faults: [pause], issue: docs/findings/etcd/early-expiry.md}
  - {finding: stuck-replica, faults: [disk-stall], version: 3.7.5, issue: docs/findings/etcd/repeated-probe.md}
