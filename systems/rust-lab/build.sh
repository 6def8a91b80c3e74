#!/bin/sh
# Adds a transport and a server to a copy of a solution, and builds it as ./node.
#
#   build.sh RAFT_MODULE_DIRECTORY [TARGET_DIRECTORY]
#
# Without a target directory, it only writes the copy, ./workspace.
set -eu
here=$(dirname "$0") original=${1%/src/raft} target=${2:-}
crate=workspace/$(basename "$original")

fail() {
  echo "$1" >&2
  exit 1
}

# Links are followed, so that no edit reaches the original.
# The copies get new timestamps, or Cargo would take them for those of an earlier build.
mkdir workspace
tar -chC "$original/.." --exclude=target --exclude=.git --exclude='*.log' . | tar -xmC workspace

cp "$here/transport.rs" workspace/labrpc/src
futures=03 opt_level=1
if grep -Eq '^futures *=.*"0\.1[."]' workspace/labrpc/Cargo.toml; then
  # Its executor corrupts memory if a current compiler optimizes it.
  futures=01 opt_level=0
fi
cp "$here/futures$futures.rs" workspace/labrpc/src/compat.rs
printf '\npub mod compat;\npub mod transport;\n' >>workspace/labrpc/src/lib.rs

# Old editions ask for nightly features that are now stable, or that only their benchmarks need.
sed -Ei.orig 's/^#!\[feature\((integer_atomics|test)\)]//' workspace/labrpc/src/lib.rs "$crate/src/lib.rs"

# A solution may have moved these types to submodules.
for type in Raft Node ApplyMsg; do
  file=$(grep -Elw "pub (struct|enum) $type" "$1"/*.rs | head -n 1)
  [ -z "$file" ] || grep -qw "$type" "$1/mod.rs" ||
    printf '\npub use self::%s::%s;\n' "$(basename "$file" .rs)" "$type" >>"$crate/src/raft/mod.rs"
done

mkdir -p "$crate/src/labrys" "$crate/src/bin"
cp "$here"/server/*.rs "$crate/src/labrys"
grep -rqw 'enum ApplyMsg' "$1" || cp "$here/old_edition.rs" "$crate/src/labrys/edition.rs"
cp "$here/main.rs" "$crate/src/bin/labrys-node.rs"
printf '\npub mod labrys;\n' >>"$crate/src/lib.rs"

[ -n "$target" ] || exit 0
export CARGO_INCREMENTAL=0 CARGO_PROFILE_DEV_OPT_LEVEL=$opt_level RUSTFLAGS="${RUSTFLAGS:-} --cap-lints=allow"
[ "${LABRYS_BUILD:-}" = debug ] || export CARGO_PROFILE_DEV_DEBUG=false
cargo build --quiet --manifest-path "$crate/Cargo.toml" --bin labrys-node --message-format short \
  --target-dir "$target" ||
  fail "the solution must compile ('cargo update' may help), and keep the course's interfaces of Raft, Node, ApplyMsg and labrpc"
cp "$target/debug/labrys-node" node
