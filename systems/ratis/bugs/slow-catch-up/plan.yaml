# An isolated leader collects uncommitted entries. Its successor is killed before it returns, so the
# next leader starts with a nextIndex beyond them.
plan:
  - wait: 2s
  - fault: "isolate:target=leader,direction=both"
    during:
      - wait: 8s
      - fault: "kill:target=leader"
        for: 1s
      - wait: 6s
end:
  at: 18s
