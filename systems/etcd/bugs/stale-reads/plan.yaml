# All links have 10 ms of latency. Repeatedly delay messages to the leader by 3.2 s, and pause it meanwhile.
plan:
  - together:
      - {fault: "latency:target=all,delay=10ms,jitter=0s", for: 100s}
      - fault: "latency:target=leader,direction=inbound,delay=3200ms,jitter=0s"
        quiet: 1500ms
        for: 4500ms
        until: 100s
        during:
          - wait: 950ms
          - {fault: "pause:target=leader", for: 2300ms}
