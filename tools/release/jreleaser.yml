# Signs and publishes what the release workflow has collected in target/dist. Paths are relative to the repository root.
project:
  name: labrys
  copyright: The Labrys authors

release:
  github:
    # The tag starts the workflow. The repository is that of the remote "origin".
    skipTag: true
    changelog:
      external: tools/release/release-notes.md

signing:
  pgp:
    active: ALWAYS
    armored: true

distributions:
  labrys:
    type: BINARY
    artifacts:
      - path: target/dist/labrys-{{projectVersion}}-linux-x64.tar.gz
        platform: linux-x86_64
      - path: target/dist/labrys-{{projectVersion}}-linux-arm64.tar.gz
        platform: linux-aarch_64
      - path: target/dist/labrys-{{projectVersion}}-macos-x64.tar.gz
        platform: osx-x86_64
      - path: target/dist/labrys-{{projectVersion}}-macos-arm64.tar.gz
        platform: osx-aarch_64

files:
  globs:
    - pattern: target/dist/*.cdx.json
  artifacts:
    - path: target/dist/go/labrys-go-{{projectVersion}}.zip
    - path: target/dist/rust/labrys-{{projectVersion}}.crate
    - path: target/dist/python/labrys-{{projectVersion}}-py3-none-any.whl
    - path: target/dist/java/dev/labrys/labrys-sdk/{{projectVersion}}/labrys-sdk-{{projectVersion}}.jar

deploy:
  maven:
    mavenCentral:
      portal:
        active: RELEASE
        namespace: dev.labrys
        stagingRepositories: [target/dist/java]
