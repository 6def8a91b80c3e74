# n5 leads first. n1 and n4 miss writes. n4 catches up, succeeds n5, and synchronizes n1.
plan:
  - together:
      - {fault: "kill:target=n1", at: 3s, for: 6s}
      - {fault: "kill:target=n4", at: 3s, for: 2s}
      - {fault: "kill:target=n5", at: 7s, for: 2s}
