# A tag vX.Y.Z publishes a release. A manual run only builds it. See "Releasing" in CONTRIBUTING.md.
name: Release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  archive:
    # Each platform links its own Java runtime.
    strategy:
      fail-fast: false
      matrix:
        include:
          - {platform: linux-x64, runner: ubuntu-24.04}
          - {platform: linux-arm64, runner: ubuntu-24.04-arm} # untested
          - {platform: macos-x64, runner: macos-15-intel} # untested
          - {platform: macos-arm64, runner: macos-15} # untested
    runs-on: ${{ matrix.runner }}
    steps:
      - &checkout
        uses: actions/checkout@v6
        with:
          persist-credentials: false
      - &setup-maven
        uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - &setup-java
        uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: cargo install mdbook --locked --version "$(sed -n 's/.*- mdbook=//p' environment.yml)"
      - name: Build
        id: build
        env:
          CC: gcc-14 # the first with C23
        run: |
          mvn -B -ntp -Dmaven.test.skip -Prelease -pl tools/release -am package
          echo "version=$(tools/release/sync.py --print version)" >>"$GITHUB_OUTPUT"
          echo "sha256=$(shasum -a 256 tools/release/target/labrys-*.tar.gz | cut -d ' ' -f 1)" >>"$GITHUB_OUTPUT"
      - uses: ./
        with:
          version: ${{ steps.build.outputs.version }}
          sha256: ${{ steps.build.outputs.sha256 }}
          base-url: file://${{ github.workspace }}/tools/release/target
      - run: labrys hunt --seed 1 --runs 100
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.platform }}
          path: tools/release/target/labrys-*-${{ matrix.platform }}.*
          if-no-files-found: error

  packages:
    runs-on: ubuntu-24.04
    steps:
      - *checkout
      - *setup-java
      - uses: actions/setup-go@v6
        with:
          go-version: '1.27'
          cache: false
      - run: tools/release/sync.py --check
      - name: Check that the POM matches the repository and the tag
        if: github.event_name == 'push'
        run: |
          diff <(tools/release/sync.py --print address) - <<<"$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
          diff <(tools/release/sync.py --print version) - <<<"${GITHUB_REF_NAME#v}"
      - name: Build the packages and their sample projects
        run: |
          for language in go rust python java; do
            tools/release/package.sh "$language" target/dist
          done
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: target/dist
          if-no-files-found: error

  release:
    if: github.event_name == 'push'
    needs: [archive, packages]
    runs-on: ubuntu-24.04
    environment: release
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          fetch-depth: 0
      - *setup-maven
      - *setup-java
      - uses: actions/download-artifact@v8
        with:
          path: target/dist
          merge-multiple: true
      - name: Sign, deploy the jars, and create the release
        run: mvn -B -ntp -N jreleaser:full-release
        env:
          JRELEASER_GITHUB_TOKEN: ${{ github.token }}
          JRELEASER_GPG_PUBLIC_KEY: ${{ secrets.GPG_PUBLIC_KEY }}
          JRELEASER_GPG_SECRET_KEY: ${{ secrets.GPG_SECRET_KEY }}
          JRELEASER_GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}
          JRELEASER_MAVENCENTRAL_PORTAL_URL: ${{ vars.MAVEN_PUBLISHER_URL }}
          JRELEASER_MAVENCENTRAL_PORTAL_USERNAME: ${{ secrets.MAVEN_USERNAME }}
          JRELEASER_MAVENCENTRAL_PORTAL_PASSWORD: ${{ secrets.MAVEN_PASSWORD }}

  # Each registry has its own job, so that a failed upload can be repeated alone.
  go:
    needs: release
    runs-on: ubuntu-24.04
    environment: release
    steps:
      - &download-packages
        uses: actions/download-artifact@v8
        with:
          name: packages
      - uses: actions/checkout@v6
        with:
          repository: ${{ github.repository }}-go
          ssh-key: ${{ secrets.GO_DEPLOY_KEY }}
          path: mirror
      - name: Tag the module in its own repository
        run: |
          unzip -q go/labrys-go-*.zip -d module
          git -C mirror rm -rq --ignore-unmatch .
          cp -R module/*/"$GITHUB_REPOSITORY-go@$GITHUB_REF_NAME/." mirror
          cd mirror
          git add --all
          git -c user.name="$GITHUB_ACTOR" -c user.email="$GITHUB_ACTOR@users.noreply.github.com" \
            commit --allow-empty -m "Release $GITHUB_REF_NAME"
          git tag "$GITHUB_REF_NAME"
          git push --atomic origin HEAD "$GITHUB_REF_NAME"

  rust:
    needs: release
    runs-on: ubuntu-24.04
    environment: release
    steps:
      - *download-packages
      - name: Publish the crate
        # Cargo cannot upload an existing package, so it packs the same files again.
        run: |
          mkdir crate
          tar -xzf rust/labrys-*.crate -C crate --strip-components 1
          cd crate
          mv Cargo.toml.orig Cargo.toml
          cargo publish --no-verify
        env:
          CARGO_REGISTRY_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN }}

  python:
    needs: release
    runs-on: ubuntu-24.04
    environment: release
    permissions:
      id-token: write
    steps:
      - *download-packages
      - uses: pypa/gh-action-pypi-publish@release/v1
        with:
          packages-dir: python
