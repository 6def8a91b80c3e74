#!/bin/sh
# Builds an adapter with a release or a working tree of its library, and copies it to ./node.
#
#   build.sh ADAPTER CRATE LIBRARY TARGET_DIRECTORY [COVERAGE]
set -eu
adapter=$1 crate=$2 library=$3 target=$4 coverage=${5:-}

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

output=$target
if [ "$coverage" = true ]; then
  llvm=$(rustc -vV | sed -n 's/^LLVM version: \([0-9]*\).*/\1/p')
  PATH=$(rustc --print target-libdir)/../bin:$PATH
  llvm-cov --version 2>&1 | grep -q "version $llvm\." ||
    fail "coverage needs llvm-cov $llvm; run 'rustup component add llvm-tools', or put it on the PATH"
  # An explicit target keeps the flag from build scripts, and the output apart from ordinary builds.
  CARGO_BUILD_TARGET=$(rustc --print host-tuple)
  export CARGO_BUILD_TARGET RUSTFLAGS="${RUSTFLAGS:-} -Cinstrument-coverage"
  output=$target/$CARGO_BUILD_TARGET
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
cp "$output/debug/node" node
