title: A truncation lowers a server's term
effect: none
versions: [2.10.22]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-29
  links:
    PR 5975: https://github.com/nats-io/nats-server/pull/5975
symptoms:
  - {finding: monotone-term, version: 2.10.22}
