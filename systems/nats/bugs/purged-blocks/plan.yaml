# The gateway forces a snapshot with large messages, and then purges them.
plan:
  - {at: 3s, fault: "snapshot:target=all"}
  - {at: 7s, fault: "power-loss:target=all", for: 1s}
