title: A damaged snapshot deletes a stream
effect: data-loss
versions: [2.12.1]
found-by: report
upstream:
  status: reported
  searched: 2026-12-29
  links:
    "#7556": https://github.com/nats-io/nats-server/issues/7556
    Jepsen: https://jepsen.io/analyses/nats-2.12.1
    PR 7566: https://github.com/nats-io/nats-server/pull/7566
    PR 7580: https://github.com/nats-io/nats-server/pull/7580
symptoms:
  - {finding: lost-write, version: 2.12.1, faults: [corrupt]}
