# The tools of the gate and the night tier that Debian lacks, or has only in older versions.
# `make tools` installs them. Building Labrys and `mvn verify` need none of them.
name: labrys
channels: [conda-forge, nodefaults]
dependencies:
  # The Python SDK, the debugger for Go, and systems under test.
  - python=3.15
  - delve>=1.26
  - consul
  - docker-compose
  - docker-buildx
  # The documentation site, the workflows and the scripts.
  - mdbook=0.5.2
  - actionlint
  - shellcheck
