# Repeatedly cut a node off from its peers, until it needs a snapshot.
plan:
  - {fault: "isolate:target=one,direction=both", for: 4s, quiet: 3s, until: 40s}
