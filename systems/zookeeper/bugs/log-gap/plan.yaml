# n1 is killed between a write and its sync, restarts, and later loses power.
plan:
  - together:
      - {fault: "disk-stall:target=n1", at: 3s, for: 500ms}
      - {fault: "kill:target=n1", at: 3300ms, for: 500ms}
      - {fault: "power-loss:target=n1", at: 6s, for: 500ms}
