name: Prerequisites
description: Installs what the scripts in .ci need, and lets root use the checkout.
runs:
  using: composite
  steps:
    - uses: stCarolas/setup-maven@v5
      with:
        maven-version: 3.10.3
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    - uses: actions/setup-go@v6
      with:
        go-version: '1.27'
    - run: rustup default 1.100 && rustup component add rustfmt
      shell: bash
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
    - run: sudo git config --system --add safe.directory '*'
      shell: bash
