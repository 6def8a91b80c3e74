# The leader is paused until it has a successor, which is then killed and stays down.
plan:
  - wait: 1s
  - fault: "pause:target=leader"
    during:
      - wait: 1ms
        when: election
        within: 5s
end:
  at: 2200ms
  permanent:
    - "kill:target=leader"
