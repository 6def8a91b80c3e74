title: A read makes an isolated leader acknowledge writes, which are then lost
effect: data-loss
versions: [1.1.4.Final]
found-by: run
upstream:
  status: fixed
  searched: 2026-12-29
  links:
    bf41877: https://github.com/jgroups-extras/jgroups-raft/blob/bf41877327070b8a50e8b9bf1652f18af09ffc4e/src/test/java/org/jgroups/protocols/raft/LinearizableReadQuorumTest.java
symptoms:
  - {finding: lost-write, set: {reads: async}}
  - {finding: stale-read, set: {reads: async}}
