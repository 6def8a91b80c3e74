# n1 writes its index file as it stops. Then bits are flipped in its messages.
plan:
  - wait: 10s
  - {fault: "stop:target=n1", for: 1s}
  - wait: 4s
  - {fault: "corrupt:target=n1,file=log,how=bit-flip", for: 1s, repeat: 4, quiet: 2s}
  - wait: 4s
end: {at: 42s, quiet: until-recovered}
