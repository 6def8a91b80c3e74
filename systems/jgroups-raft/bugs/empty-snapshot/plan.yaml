# A node loses power a second after every node has taken a snapshot.
plan:
  - wait: 3s
  - fault: "snapshot:target=all"
  - wait: 1s
  - fault: "power-loss:target=one"
    for: 2s
