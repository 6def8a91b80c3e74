title: "Stale reads with the `LINEARIZABLE` read option"
effect: stale-read
versions: [3.3.0]
needs: The read option LINEARIZABLE
found-by: run
upstream:
  status: described
  searched: 2026-12-29
  links:
    Rockserver: https://github.com/cavallium/rockserver/blob/bfe4f4c3ec28c22999a728053228758f4b092c24/docs/distributed/ratis-integration.md#fresh-read-rounds-in-the-optional-runtime
symptoms:
  - {finding: stale-read, set: {reads: linearizable}, faults: [read-at-deposed-leader]}
