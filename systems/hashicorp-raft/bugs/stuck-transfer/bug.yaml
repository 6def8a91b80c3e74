title: A leader rejects all commands after an earlier transfer
effect: outage
versions: [1.7.3]
found-by: report
upstream:
  status: reported
  searched: 2026-12-29
  links:
    "#696": https://github.com/hashicorp/raft/issues/696
symptoms:
  - {finding: no-recovery, within: 2s}
  # The audit transfers the leadership too.
  - {finding: stuck-replica, within: 2s}
