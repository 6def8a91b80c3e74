title: A leader that was being removed never starts an election
effect: outage
versions: [0.15.0]
found-by: hunt
upstream:
  status: described
  searched: 2026-12-28
  links:
    PR 231: https://github.com/canonical/raft/pull/231
symptoms:
  - {finding: no-recovery, faults: [remove, blocked-candidate]}
