title: A leader whose disk hangs is never replaced
effect: outage
versions: [1.7.3]
found-by: report
upstream:
  status: reported
  searched: 2027-01-05
  links:
    "#503": https://github.com/hashicorp/raft/issues/503
    PR 683: https://github.com/hashicorp/raft/pull/683
symptoms:
  - {finding: no-recovery, faults: [disk-stall]}
