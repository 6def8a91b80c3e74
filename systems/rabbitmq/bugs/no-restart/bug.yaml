title: A new node does not start after a power loss
effect: crash
versions: [4.2.5]
found-by: run
upstream:
  status: described
  searched: 2026-12-29
  links:
    determinismo: https://github.com/pfeodrippe/determinismo/blob/65f82b3841c8e4bed9705147103674edb4cec532/examples/rabbitmq/README.md
