title: A follower that lost the election restarts as a candidate, and crashes
effect: crash
versions: [4.4.0]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: crash, at: "handleVoteResponse: IllegalStateException Received unexpected invalid request"}
  - {finding: crash, at: "QuorumState.initialize: IllegalArgumentException Local replica", set: {dynamic-quorum: "true"}}
