title: A power loss after a purge leaves a stream without a leader, despite sync_interval always
effect: outage
versions: [2.15.3]
needs: a purge, and then a power loss on a majority
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-31
symptoms:
  - {finding: no-recovery, version: 2.15.3, faults: [snapshot, power-loss], set: {sync-interval: always}}
