#!/bin/sh
# Builds the node in the current directory. Usage: build.sh LIBRARY [COVERAGE [PATCHES]]
set -eu
here=$(dirname "$0")
export GO111MODULE=on GOWORK=off GOFLAGS= CGO_ENABLED=0 LABRYS_COVERAGE="${2:-}"
library=$(sh "$here/../_build/go-module/prepare.sh" "$here" github.com/hashicorp/raft "$1" "${3:-}")
grep -q RequestPreVoteRequest "$library/commands.go" || rm adapter/prevote.go
exec sh "$here/../../simulator/goroutines/build.sh" adapter "$PWD/adapter" github.com/hashicorp/raft
