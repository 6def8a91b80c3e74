# Repeatedly stall syncs, and cut the power 300 ms later.
plan:
  - fault: "disk-stall:target=all"
    quiet: 3s..5s
    until: 40s
    for: 1s
    during:
      - wait: 300ms
      - {fault: "power-loss:target=all", for: 200ms}
