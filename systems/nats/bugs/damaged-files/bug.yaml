title: One damaged replica loses acknowledged messages
effect: data-loss
versions: [2.12.1, 2.15.3]
found-by: report
upstream:
  status: reported
  searched: 2026-12-29
  links:
    "#7549": https://github.com/nats-io/nats-server/issues/7549
    Jepsen: https://jepsen.io/analyses/nats-2.12.1
symptoms:
  - {finding: lost-write, faults: [corrupt]}
  - {finding: skipped-message, faults: [corrupt]}
  - {finding: diverged-replica, faults: [corrupt]}
