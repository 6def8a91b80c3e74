title: A crash while storing a vote gives that vote to an earlier candidate
effect: none
versions: [1.7.3]
found-by: reading
upstream:
  status: reported
  searched: 2026-12-30
  links:
    "#746": https://github.com/hashicorp/raft/issues/746
    "#661": https://github.com/hashicorp/raft/issues/661
    analysis: https://github.com/SuzumiyaHaruki/consensus-assurance/blob/5848bc2431fbce3d5fa1d42ef5fa496b9ebd6ea4/baseline/runs/2026-10-09_16-23-12-hashicorp_raft-baseline/work/report.md
symptoms:
  - {finding: vote-granting, within: 10s}
