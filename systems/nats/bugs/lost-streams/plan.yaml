# The power fails for all nodes, once.
plan:
  - wait: 10s
  - {fault: "power-loss:target=all", for: 2s}
