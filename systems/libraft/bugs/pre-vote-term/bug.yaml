title: A denied pre-vote hides the higher term, and no leader is elected
effect: outage
versions: [0.15.0]
needs: "`raft_set_pre_vote`"
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-30
symptoms:
  - {finding: no-recovery, set: {pre-vote: "true"}}
