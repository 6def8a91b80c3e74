title: A follower rejects all entries after a failed write that follows a truncation
effect: outage
versions: [1.7.3]
needs: an error from StoreLogs
found-by: reading
upstream:
  status: described
  searched: 2026-12-30
  links:
    TODO: https://github.com/hashicorp/raft/blob/v1.7.3/raft.go#L1541-L1542
    analysis: https://github.com/SuzumiyaHaruki/consensus-assurance/blob/6d54c56e25a9fba76d1aa9465fa752968384b333/runs/2026-10-15_12-22-18-hashicorp_raft-real-run/report.md
symptoms:
  - {finding: stuck-replica, within: 2s}
  - {finding: no-recovery, within: 2s}
  - {finding: log-matching, within: 12s}
