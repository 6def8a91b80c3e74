plan:
  - {at: 1s, fault: "transfer:target=n1"}
  - at: 1500ms
    together:
      - {fault: "cut-clients:target=all", for: 1s}
      - {at: 1600ms, fault: "cut:links=n1<>n2+n1<>n3", for: 5s}
      - {at: 1600ms, fault: "isolate:target=n1", for: 1500ms}
      - {at: 1610ms, fault: "remove:target=n3", for: 50ms}
      - {at: 1660ms, fault: "remove:target=n4", for: 5s}
      - {at: 1660ms, when: new-leader, fault: "cut:links=n4<>n2+n4<>n3", for: 4s}
