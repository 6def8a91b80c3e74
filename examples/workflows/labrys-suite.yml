# Runs a suite against a server's image every night, and publishes the results with GitHub Pages.
# For the setup, see docs/tutorials/first-night.md in Labrys.
name: Labrys suite

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

# Each night adds to the results of the previous one.
concurrency: labrys-suite

env:
  LABRYS_VERSION: 0.1.0-SNAPSHOT
  LABRYS_SHA256: REPLACE_WITH_CHECKSUM
  # The archive is an asset of the release "labrys-archive" of this repository.
  LABRYS_BASE_URL: ${{ github.server_url }}/${{ github.repository }}/releases/download/labrys-archive

jobs:
  night:
    runs-on: ubuntu-24.04
    # Keep this well above the budget of the suite.
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/labrys
        with:
          version: ${{ env.LABRYS_VERSION }}
          sha256: ${{ env.LABRYS_SHA256 }}
          base-url: ${{ env.LABRYS_BASE_URL }}
      # Replace the next two steps with those that build or pull your image.
      - uses: actions/setup-go@v6
        with:
          go-version: '1.27'
      - name: Build the image
        run: |
          CGO_ENABLED=0 go build -o kv .
          docker build -t localhost/kv:dev .
      - name: Restore the earlier nights
        uses: actions/cache/restore@v5
        with:
          path: runs
          key: labrys-runs-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: labrys-runs-
      - name: Run the suite
        env:
          LABRYS_WEBHOOK: ${{ secrets.LABRYS_WEBHOOK }}
        run: labrys suite run nightly.yaml
      - name: Save the nights
        if: ${{ !cancelled() }}
        uses: actions/cache/save@v5
        with:
          path: runs
          key: labrys-runs-${{ github.run_id }}-${{ github.run_attempt }}
      - uses: actions/upload-pages-artifact@v4
        if: ${{ !cancelled() }}
        with:
          path: runs
          retention-days: 7

  publish:
    needs: night
    # Also runs after the suite has failed.
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v4
