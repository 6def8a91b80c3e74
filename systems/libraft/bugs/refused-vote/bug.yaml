title: A node with a stale configuration refuses to vote, and no leader is elected
effect: outage
versions: [0.15.0]
found-by: hunt
upstream:
  status: described
  searched: 2026-12-28
  links:
    rejectIfNotVoter: https://github.com/canonical/raft/blob/0ed455328bff46d59f8647b8547b736b574a8ba2/test/integration/test_election.c
symptoms:
  - {finding: no-recovery, faults: [remove]}
