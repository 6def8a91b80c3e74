title: An unsynced snapshot deletes a stream after a power loss
effect: data-loss
versions: [2.10.22]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-29
  links:
    "#4410": https://github.com/nats-io/nats-server/issues/4410
symptoms:
  - {finding: lost-write, version: 2.10.22, faults: [power-loss]}
