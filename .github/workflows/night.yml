name: Night

on:
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        area: [random, pages, clusters, systems, languages, release, bugs, suite, dqlite, soak, kubernetes]
        # The Kubernetes tests need cgroup v1, so they run only if this variable names such a runner.
        exclude:
          - area: ${{ !vars.KUBERNETES_RUNNER && 'kubernetes' || '' }}
    runs-on: ${{ matrix.area == 'kubernetes' && vars.KUBERNETES_RUNNER || 'ubuntu-24.04' }}
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/prerequisites
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "RUSTUP_HOME=$HOME/.rustup" .ci/night ${{ matrix.area }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: night-${{ matrix.area }}
          path: target/night
