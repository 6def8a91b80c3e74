title: Followers that once started a pre-vote never replace a failed leader
effect: outage
versions: ["0.7"]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-28
symptoms:
  - {finding: no-recovery, version: "0.7"}
