# n1 installs a snapshot, and loses power before it takes one of its own.
plan:
  - wait: 1s
  - fault: "kill:target=n1"
    during:
      - wait: 5s
      - fault: "snapshot:target=all"
      - wait: 1s
  - fault: "cut-clients:target=all"
    during:
      - wait: 15s
      - fault: "power-loss:target=n1"
        for: 1s
