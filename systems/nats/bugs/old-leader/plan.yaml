# Delay messages to n2 by 16 s, and pause it meanwhile.
plan:
  - together:
      - {fault: "latency:target=all,delay=90ms,jitter=0s", for: 54s}
      - fault: "latency:target=n2,direction=inbound,delay=15901ms,jitter=0s"
        quiet: 8887ms
        until: 1m
        for: 19126ms
        during:
          - wait: 2652ms
          - {fault: "pause:target=n2", for: 13301ms}
end:
  at: 1m
