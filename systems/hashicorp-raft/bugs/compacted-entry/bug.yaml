title: A follower rejects the entries after its own snapshot
effect: outage
versions: [1.7.3]
needs: a small TrailingLogs
found-by: hunt
upstream:
  status: reported
  searched: 2026-12-29
  links:
    "#86": https://github.com/hashicorp/raft/issues/86
    "#205": https://github.com/hashicorp/raft/issues/205
symptoms:
  - {finding: stuck-replica, within: 2s}
  - {finding: no-recovery, within: 2s}
