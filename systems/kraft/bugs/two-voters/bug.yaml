title: Two voters elect no leader after an unreplicated self-removal
effect: outage
versions: [4.4.0]
needs: kraft.version=1
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: no-recovery, set: {dynamic-quorum: "true"}, faults: [removed-leader]}
