#!/bin/sh
# Builds the tool into the current directory, and runs it with the given arguments.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
tool=$PWD/tool
(cd "$here/tool" && GO111MODULE=on GOWORK=off GOFLAGS='' CGO_ENABLED=0 go build -trimpath -buildvcs=false -o "$tool" .)
LABRYS_SIMULATOR=$here/.. exec ./tool "$@"
