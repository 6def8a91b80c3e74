# Hunts with a new seed every night, in shards, and merges their results.
# For the setup, and for languages other than Go, see docs/how-to/ci.md in Labrys.
name: Labrys nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
    inputs:
      seed:
        description: The seed of a hunt to repeat
        required: false

permissions:
  contents: read

env:
  LABRYS_VERSION: 0.1.0-SNAPSHOT
  LABRYS_SHA256: REPLACE_WITH_CHECKSUM
  # The archive is an asset of the release "labrys-archive" of this repository.
  LABRYS_BASE_URL: ${{ github.server_url }}/${{ github.repository }}/releases/download/labrys-archive

jobs:
  hunt:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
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
      - name: Hunt
        env:
          # The run ID is new every night, but the same in all shards and in a job that is rerun.
          SEED: ${{ inputs.seed || github.run_id }}
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
        run: labrys hunt labrys/labrys.yaml --seed "$SEED" --runs 20000 --shard "$SHARD" --out labrys-results
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: labrys-shard-${{ matrix.shard }}
          path: labrys-results
          overwrite: true

  merge:
    needs: hunt
    # Also runs after a shard has failed, and fails if the results of a shard are missing.
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/labrys
        with:
          version: ${{ env.LABRYS_VERSION }}
          sha256: ${{ env.LABRYS_SHA256 }}
          base-url: ${{ env.LABRYS_BASE_URL }}
      - uses: actions/download-artifact@v8
        with:
          pattern: labrys-shard-*
          path: labrys-shards
      - name: Merge
        run: labrys merge labrys-shards --out labrys-results
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: labrys-results
          path: labrys-results
          overwrite: true
