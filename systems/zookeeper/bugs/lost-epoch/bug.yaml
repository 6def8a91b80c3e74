title: A forgotten epoch makes a server skip committed writes
effect: data-loss
versions: [3.10.0]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: stale-read, set: {reads: linearizable}, faults: [power-loss]}
  - {finding: state-machine-safety, set: {reads: linearizable}, faults: [power-loss]}
