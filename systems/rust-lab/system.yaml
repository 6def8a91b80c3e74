# A tree of the MIT labs in Rust. Labrys replaces the words in capitals with what it finds in the
# tree. See docs/tutorials/labs.md.
name: rust-lab
description: a Raft from the Rust version of the MIT labs
needs:
  cargo: "install Rust 1.100 or later; see https://rustup.rs"
build: [sh, "{here}/build.sh", "{raft-directory}", "{cache}"]
start: "{build}/node {number} {client} {events} {through} {snapshot-entries} {all}"
member-format: "{dial}"
addresses: ip
prefer-simulation: true
# The timeout, sizes and faults are those of ../lab/system.yaml, which explains them.
election-timeout: 1s
status: true
workload: cas-register
cluster-sizes: [3, 3, 3, 5]
settings:
  raft-directory: @DIRECTORY@
  through: @THROUGH@
  snapshot-entries: 10
vary:
  snapshot-entries: [3, 10, 1000]
vary-in-simulation:
  file-system: [ext4]
does-not-tolerate:
  - duplicates
  - disk
  - kill: {through: [A, B]}
  - power-loss: {through: [A, B]}
