# See report.md.
plan:
  - together:
      - {at: 1s, fault: "kill:target=n3", for: 3s}
      - {at: 1500ms, fault: "snapshot:target=n1+n2"}
      - {at: 2s, fault: "kill:target=n1+n2", for: 100ms}
      - {at: 3500ms, fault: "snapshot:target=n1+n2"}
