name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/prerequisites
      - name: Run the gate
        # The script installs packages, and the tests create namespaces and loop devices.
        run: |
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "RUSTUP_HOME=$HOME/.rustup" .ci/run
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-reports
          path: target/gate
