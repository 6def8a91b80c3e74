# n3 queues entries that n2 lacks, votes for n2, and then acknowledges them to n1.
plan:
  - wait: 3s
  - fault: "transfer:target=n1"
  - wait: 2s
  - fault: "disk-slow:target=n3,delay=1500ms"
    during:
      - when: operations=2
        fault: "cut:links=n1<>n2"
        during:
          - wait: 1s
          - fault: "latency:links=n1>n3,delay=20s"
            for: 15s
