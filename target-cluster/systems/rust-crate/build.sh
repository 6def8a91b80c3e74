#!/bin/sh
# Builds an adapter with a release or a working tree of its library, and copies it to ./node.
#
#   build.sh ADAPTER CRATE LIBRARY TARGET_DIRECTORY
set -eu
adapter=$1 crate=$2 library=$3 target=$4

fail() {
  echo "$1" >&2
  exit 1
}

required=$(sed -n 's/^rust-version = "1\.\([0-9]*\)"/\1/p' "$adapter/Cargo.toml")
installed=$(cargo --version | sed -n 's/^cargo 1\.\([0-9]*\).*/\1/p')
[ "${installed:-0}" -ge "$required" ] ||
  fail "this system needs Rust 1.$required or later; run 'rustup update', or see https://rustup.rs"

if [ -d "$library" ]; then
  # In a workspace, the crate has its own folder.
  [ ! -f "$library/$crate/Cargo.toml" ] || library=$library/$crate
  grep -qsx "name *= *\"$crate\"" "$library/Cargo.toml" ||
    fail "library=$library: this directory has no Cargo.toml of the crate $crate"
  source="path = \"$library\""
else
  source="version = \"=${library#v}\""
fi

escape() {
  printf '%s\n' "$1" | sed 's/[&|\\]/\\&/g'
}

# Only the manifest is copied, so that Cargo finds the sources unchanged in the next build.
sed -e "s|path = \"|&$(escape "$adapter")/|" \
  -e "/^$crate = /s|version = \"[^\"]*\"|$(escape "$source")|" "$adapter/Cargo.toml" >Cargo.toml
cp "$adapter/Cargo.lock" .
cargo fetch --target host-tuple ||
  fail "library=$library or a dependency could not be loaded; check the version and the network"
cargo build --offline --message-format short --target-dir "$target"
cp "$target/debug/node" node
