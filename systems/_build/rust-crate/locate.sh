#!/bin/sh
# Prints the directory of a dependency of the package in the current directory. Usage: locate.sh CRATE
set -eu
cargo metadata --format-version 1 --filter-platform "$(rustc --print host-tuple)" |
  sed -n "s|.*\"name\":\"$1\",\"src_path\":\"\([^\"]*\)/src/lib.rs\".*|\1|p" | grep .
