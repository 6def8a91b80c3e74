#!/bin/sh
# Builds the node in the current directory. Usage: build.sh LIBRARY
set -eu
here=$(dirname "$0")
export GO111MODULE=on GOWORK=off GOFLAGS= CGO_ENABLED=0
sh "$here/../go-module/prepare.sh" "$here" github.com/hashicorp/raft "$1" >/dev/null
go -C adapter build -trimpath -buildvcs=false -o ../node .
