title: A node in term 0 panics when it refuses a pre-vote
effect: crash
versions: [0.7.0]
needs: "`priority` and `pre_vote`"
found-by: reading
upstream:
  status: reported
  searched: 2026-12-31
  links:
    "#511": https://github.com/tikv/raft-rs/issues/511
    "#512": https://github.com/tikv/raft-rs/pull/512
