# n1 falls behind, installs a snapshot, and loses power before it syncs that directory again.
plan:
  - at: 2s
    repeat: 8
    quiet: 1500ms
    steps:
      - {fault: "kill:target=n1", for: 1500ms}
      - wait: 100ms..600ms
      - {fault: "power-loss:target=n1", for: 100ms}
end: {quiet: until-recovered}
