plan:
  - {fault: "bandwidth:target=n3,direction=inbound,rate=8mbit", for: rest-of-plan}
  - {fault: "kill:target=n3", for: 1s}
  - {when: healed, wait: 30s}
end: {quiet: until-recovered}
