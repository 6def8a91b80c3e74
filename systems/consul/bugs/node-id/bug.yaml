title: A new server does not start after a power loss
effect: crash
versions: [1.7.3]
found-by: hunt
upstream:
  status: reported
  searched: 2026-12-28
  links:
    "#3489": https://github.com/hashicorp/consul/issues/3489
symptoms:
  - {finding: failed-restart, at: Error creating agent, version: 1.7.3, faults: [power-loss]}
  - {finding: crash, at: Error creating agent, version: 1.7.3, faults: [power-loss]}
