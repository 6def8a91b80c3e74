title: A leader adopts a configuration that it failed to store
effect: data-loss
versions: [1.7.3]
needs: an error from StoreLogs
found-by: reading
upstream:
  status: reported
  searched: 2026-12-30
  links:
    "#726": https://github.com/hashicorp/raft/issues/726
    ZoomClone: https://github.com/Utkarsh-EL/ZoomClone/blob/4880bcaa68898c3f09605a2a92de36db655ea6bf/third_party/hashicorp-raft/FORK.md
symptoms:
  - {finding: current-voters, within: 10s}
