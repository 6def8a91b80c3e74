#!/bin/sh
# Builds the node with the manifest for the library's API.
#
#   build.sh FEATURES LIBRARY TARGET_DIRECTORY [COVERAGE [PATCHES]]
set -eu
here=$(dirname "$0")
export ADAPTER_FEATURES="$1" LIBRARY_SERIES=0.10
shift
adapter=$here
if [ -d "$1" ]; then version=$(sed -n 's/^version *= *"//p' "$1/Cargo.toml"); else version=${1#v}; fi
case $version in
  0.9.*) adapter=$here/v0.9 LIBRARY_SERIES=0.9 ;;
esac
exec sh "$here/../_build/rust-crate/build.sh" "$adapter" openraft "$@"
