# Runs the regression tests, and a hunt with a fixed seed, on every change.
# For the setup, and for languages other than Go, see docs/how-to/ci.md in Labrys.
name: Labrys

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

env:
  LABRYS_VERSION: 0.1.0-SNAPSHOT
  LABRYS_SHA256: REPLACE_WITH_CHECKSUM
  # The archive is an asset of the release "labrys-archive" of this repository.
  LABRYS_BASE_URL: ${{ github.server_url }}/${{ github.repository }}/releases/download/labrys-archive

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: '1.27'
      - uses: ./.github/actions/labrys
        with:
          version: ${{ env.LABRYS_VERSION }}
          sha256: ${{ env.LABRYS_SHA256 }}
          base-url: ${{ env.LABRYS_BASE_URL }}
      # The hunt comes first, because it also links the checkout to the Labrys package.
      - name: Hunt
        run: labrys hunt labrys/labrys.yaml --seed 1 --runs 500 --out labrys-results
      - name: Run the regression tests
        if: ${{ !cancelled() }}
        working-directory: labrys
        run: go test ./...
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: labrys-results
          path: labrys-results
          overwrite: true
