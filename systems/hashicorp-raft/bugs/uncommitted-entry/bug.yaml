title: A follower applies an uncommitted entry
effect: data-loss
versions: [1.7.3]
found-by: reading
upstream:
  status: reported
  searched: 2026-12-29
  links:
    PR 734: https://github.com/hashicorp/raft/pull/734
symptoms:
  - {finding: state-machine-safety, within: 200ms}
  - {finding: commitment, within: 200ms}
