title: A vote ignores queued entries, and a committed entry is lost
effect: data-loss
versions: [3.3.0]
found-by: report
upstream:
  status: described
  searched: 2026-12-29
  links:
    Specula: https://github.com/specula-org/specula-case-studies/blob/6295907e361fe3823204323fcbd1b6c7dc06a410/systems/ratis/overview.md
symptoms:
  - {finding: vote-granting, within: 1s}
  - {finding: state-machine-safety, faults: [disk-slow, two-leaders], node: any}
