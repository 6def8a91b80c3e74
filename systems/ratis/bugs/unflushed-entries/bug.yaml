title: After a truncation, a follower acknowledges entries before it has flushed them
effect: none
versions: [3.3.0]
found-by: hunt
upstream:
  status: not-searched
symptoms:
  - {finding: log-durability, within: 1s}
