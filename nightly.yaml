# The suite by which Labrys tests itself: ./labrys suite run nightly.yaml
# The nodes run in containers, and their traffic passes through the built-in Toxiproxy. No image is
# downloaded; Go builds etcd and NATS. Without a Docker engine, add --deploy processes.
suite: nightly
time: 30s
deploy: containers
systems:
  - {system: labrys-raft, workloads: [mixed, register, list-append, queue, fencing]}
  - {system: etcd, workloads: [mixed, register, list-append, revision, watch]}
  # Pauses are left out, because they often end leases early: see docs/findings/etcd/early-expiry.md.
  - {system: etcd, workloads: [lease], faults: [partition, latency, kill]}
  - system: nats
    # Otherwise NATS is known to lose messages: see docs/findings.
    set: {sync-interval: always, damaged-files: false}
    workloads: [mixed, register, list-append, stream, work-queue]
    # An election takes up to 9 s, so a run has time for one fault, which must depose the leader.
    faults:
      - isolate:target=leader,direction=both,interval=2s,duration=12s
      - latency
      - pause:target=leader,interval=2s,duration=12s
      - kill:target=leader,interval=2s,duration=12s
      - hunt
faults:
  - partition
  - latency
  - pause
  - kill
  # The sleep stall: the leader's timers are 1.4 s late, or its process is frozen. etcd supports
  # only the latter.
  - "stall-timers:target=leader,duration=1400ms,pause:target=leader,duration=2elections"
  - hunt
nodes: [3]
known:
  - {finding: incomplete-event, version: 3.7.5, issue: docs/findings/etcd/missing-prev-kv.md}
  # A hunt may still combine leases with pauses.
  - {finding: early-expiry, faults: [pause], issue: docs/findings/etcd/early-expiry.md}
