# Each pause outlasts an election and a time to live, so the old leader's deadlines have passed.
plan:
  - {at: 2s, fault: "pause:target=leader", for: 2200ms, quiet: 1s, repeat: 12}
end: {quiet: until-recovered}
