title: A snapshot reverts a follower's configuration
effect: data-loss
versions: [1.7.3]
found-by: hunt
upstream:
  status: described
  searched: 2026-12-29
  links:
    ZoomClone: https://github.com/Utkarsh-EL/ZoomClone/blob/4880bcaa68898c3f09605a2a92de36db655ea6bf/third_party/hashicorp-raft/FORK.md
symptoms:
  - {finding: current-voters, within: 10s}
