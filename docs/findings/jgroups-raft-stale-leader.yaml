# The leader is paused until it has a successor, which is then killed and stays down.
plan:
  - wait: 1s
  - fault: "pause:target=leader"
    meanwhile:
      - wait: 1ms
        when: election
        within: 5s
end:
  at: 2200ms
  stays:
    - "kill:target=leader"
