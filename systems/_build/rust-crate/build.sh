#!/bin/sh
# Builds an adapter with a release or a working tree of its library, and copies it to ./node.
#
#   [ADAPTER_FEATURES=LIST] build.sh ADAPTER CRATE LIBRARY TARGET_DIRECTORY [COVERAGE [PATCHES]]
set -eu
adapter=$1 crate=$2 library=$3 target=$4 coverage=${5:-} patches=${6:-} features=${ADAPTER_FEATURES:-}

fail() {
  echo "$1" >&2
  exit 1
}

required=$(sed -n 's/^rust-version = "1\.\([0-9]*\)"/\1/p' "$adapter/Cargo.toml")
installed=$(cargo --version | sed -n 's/^cargo 1\.\([0-9]*\).*/\1/p')
[ "${installed:-0}" -ge "$required" ] ||
  fail "this system needs Rust 1.$required or later; run 'rustup update', or see https://rustup.rs"

member=.
if [ -d "$library" ]; then
  # In a workspace, the crate has its own folder.
  [ ! -f "$library/$crate/Cargo.toml" ] || member=$crate
  grep -qsx "name *= *\"$crate\"" "$library/$member/Cargo.toml" ||
    fail "library=$library: this directory has no Cargo.toml of the crate $crate"
  source="path = \"$library/$member\""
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
depend_on() {
  sed -e "s|path = \"|&$(escape "$adapter")/|" \
    -e "/^$crate = /s|version = \"[^\"]*\"|$(escape "$1")|" "$adapter/Cargo.toml" >Cargo.toml
  cargo fetch --target host-tuple ||
    fail "library=$library or a dependency could not be loaded; check the version and the network"
}

cp "$adapter/Cargo.lock" .
depend_on "$source"
if [ -n "$patches" ]; then
  here=$(dirname "$0")
  [ -d "$library" ] || library=$(sh "$here/locate.sh" "$crate")
  sh "$here/../patches/apply.sh" "$library" "$patches" "$member"
  printf '\n[dependencies.labrys]\npath = "%s"\n' "$here/../../../sdk/rust" >>"library/$member/Cargo.toml"
  # Cargo compares only times, and would take this copy for that of an earlier build.
  find library -name '*.rs' -exec touch {} +
  depend_on "path = \"library/$member\""
fi
# CI jobs often turn off debug information, but a panic is identified by its inlined frames too.
[ "${LABRYS_BUILD:-}" = debug ] || unset CARGO_PROFILE_DEV_DEBUG
cargo build --offline --features "$features" --message-format short --target-dir "$target"
cp "$output/debug/node" node
for shared in "$output/debug/libnode.so" "$output/debug/libnode.dylib"; do
  [ ! -f "$shared" ] || cp "$shared" node.so
done
