plan:
  - steps:
      - fault: "kill:target=leader"
        for: 4s
        during:
          - {when: election, fault: "power-loss:target=all", for: 1s}
      - wait: 2s
    until: 22s
