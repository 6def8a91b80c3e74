title: A follower keeps entries that conflict with an installed snapshot
effect: data-loss
versions: [1.7.3]
found-by: report
upstream:
  status: reported
  searched: 2026-12-29
  links:
    "#697": https://github.com/hashicorp/raft/issues/697
    "#721": https://github.com/hashicorp/raft/issues/721
    PR 704: https://github.com/hashicorp/raft/pull/704
    PR 735: https://github.com/hashicorp/raft/pull/735
symptoms:
  - {finding: log-matching, within: 1s}
  - {finding: stuck-replica, within: 2s}
  - {finding: no-recovery, within: 2s}
