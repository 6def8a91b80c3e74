# n1 and n5 miss an election and many writes. n5 receives a snapshot, becomes leader, and synchronizes n1.
plan:
  - together:
      - {fault: "kill:target=n1", at: 2s, for: 17s}
      - {fault: "isolate:target=n5", at: 3s, for: 12s}
      - {fault: "kill:target=leader", at: 6s, for: 500ms}
      - {fault: "kill:target=leader", at: 17s, for: 3s}
