# The libraries under test, in systems, are left out: their versions are those of the bugs on record.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: {interval: weekly}
    groups:
      libraries: {patterns: ["*"], update-types: [minor, patch]}
  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: weekly}
  - package-ecosystem: cargo
    directory: /sdk/rust
    schedule: {interval: weekly}
  - package-ecosystem: docker
    directory: /.devcontainer
    schedule: {interval: weekly}
