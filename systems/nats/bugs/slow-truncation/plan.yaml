plan:
  - fault: "pause:target=n1"
    for: 18s
    at: 17233ms
  - together:
      - fault: "isolate:target=n2,direction=both"
        for: 18s
      - fault: "power-loss:target=n3"
        for: 414ms..1656ms
end:
  at: 53233ms
