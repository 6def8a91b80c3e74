title: Term and vote can be lost in a power failure
effect: none
versions: [3.3.0]
found-by: hunt
upstream:
  status: described
  searched: 2026-12-29
  links:
    ratis-jepsen: https://github.com/hooji/ratis-jepsen/blob/3915d1a2baa3f6423c2130761142f613004eff92/docs/BACKLOG.md
symptoms:
  - {finding: vote-durability}
  - {finding: monotone-term}
  - {finding: election-safety, faults: [crash], node: any}
  - {finding: election-safety, faults: [power-loss], node: any}
  - {finding: log-matching, faults: [crash], node: any}
