title: A deposed leader serves a linearizable query from stale state
effect: stale-read
versions: ["0.7"]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-28
symptoms:
  - {finding: linearizable-reads, version: "0.7", set: {reads: linearizable}}
  - {finding: read-quorum, version: "0.7", set: {reads: linearizable}}
