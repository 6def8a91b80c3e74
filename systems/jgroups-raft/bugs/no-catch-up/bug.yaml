title: A follower does not catch up under load
effect: none
versions: [1.1.4.Final]
found-by: run
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: stuck-replica, set: {resend: idle}}
