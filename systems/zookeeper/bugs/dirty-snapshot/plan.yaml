# n3 leads first. It logs writes alone, is reelected, and is killed before a follower has them.
plan:
  - together:
      - {fault: "isolate:target=n3", at: 3s, for: 2s}
      - {fault: "kill:target=n1+n2", at: 3500ms, for: 2s}
      - {fault: "disk-stall:target=n1+n2", at: 5550ms, for: 2s}
      - {fault: "kill:target=n3", at: 7s, for: 800ms}
