title: A node can't restart if its snapshot changes its role
effect: crash
versions: ["0.9"]
found-by: hunt
upstream:
  status: not-searched
symptoms:
  - {finding: crash, at: "RaftState.installGroupMembers: NullPointerException", within: 1s}
