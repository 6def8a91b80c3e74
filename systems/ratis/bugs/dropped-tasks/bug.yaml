title: A snapshot drops the log worker's tasks, and the follower stops
effect: crash
versions: [3.3.0]
found-by: hunt
upstream:
  status: described
  searched: 2026-12-29
  links:
    Specula: https://github.com/specula-org/specula-case-studies/blob/c76783f7392fee3305ef4b1a6bea695b398cb4c7/systems/ratis/modules/core/runs/case-studies-without-validation-apache-ratis/analysis-report.md
symptoms:
  - {finding: stuck-replica, faults: [snapshot-installed]}
  - {finding: no-recovery, faults: [snapshot-installed]}
