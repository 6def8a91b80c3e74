name: Prerequisites
description: Installs what the scripts in .ci need, and lets root use the checkout.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
    - run: sudo git config --system --add safe.directory '*'
      shell: bash
