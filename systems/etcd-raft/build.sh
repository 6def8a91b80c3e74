#!/bin/sh
# Builds the node in the current directory. Usage: build.sh LIBRARY [COVERAGE [PATCHES]]
set -eu
here=$(dirname "$0")
export GO111MODULE=on GOWORK=off GOFLAGS= CGO_ENABLED=0
library=$(sh "$here/../_build/go-module/prepare.sh" "$here" go.etcd.io/raft/v3 "$1" "${3:-}")
grep -q google.golang.org/protobuf "$library/raftpb/raft.pb.go" && tags='' || tags=gogo
# Go writes counters only if the main package has some too.
[ "${2:-}" != true ] || GOFLAGS=-coverpkg=.,go.etcd.io/raft/v3/...
sh "$here/../../simulator/goroutines/stepped.sh" "$PWD/adapter" -tags="$tags"
# The shared library only makes hunts faster, and needs a C compiler.
[ "${2:-}" = true ] || [ -n "${LABRYS_BUILD:-}" ] ||
  CGO_ENABLED=1 go -C adapter build -tags="shared,$tags" -trimpath -buildvcs=false -buildmode=c-shared -o ../node.so . ||
  rm -f node.so
