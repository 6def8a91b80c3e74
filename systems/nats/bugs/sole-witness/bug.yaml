title: A power loss on one server loses acknowledged messages
effect: data-loss
versions: [2.12.1]
found-by: report
upstream:
  status: reported
  searched: 2026-12-29
  links:
    "#7567": https://github.com/nats-io/nats-server/issues/7567
    Jepsen: https://jepsen.io/analyses/nats-2.12.1
symptoms:
  - {finding: lost-write, faults: [power-loss], set: {sync-interval: 2m}}
  - {finding: lost-write, faults: [power-loss], set: {sync-interval: 10s}}
  - {finding: offset-conflict, faults: [power-loss], set: {sync-interval: 2m}}
  - {finding: offset-conflict, faults: [power-loss], set: {sync-interval: 10s}}
  - {finding: no-recovery, faults: [power-loss], set: {sync-interval: 2m}}
  - {finding: no-recovery, faults: [power-loss], set: {sync-interval: 10s}}
