plan:
  - fault: "cut:links=leader<>follower2+leader<>follower3+leader<>follower4+follower1<>follower4+follower2<>follower4+follower3<>follower4"
    for: 21s
    at: 12s
end:
  quiet: until-recovered
