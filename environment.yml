# The tools of the gate and the night tier that Debian lacks, or has only in older versions.
# `make tools` installs them. Building Labrys and `mvn verify` need none of them.
name: labrys
channels: [conda-forge, nodefaults]
dependencies:
  # The ready-made systems, the SDKs, and their debuggers.
  - go-nocgo=1.26
  - rust=1.95
  - delve>=1.26
  - consul
  - docker-compose
  # The documentation site, the workflows and the scripts.
  - mdbook=0.5.2
  - actionlint
  - shellcheck
