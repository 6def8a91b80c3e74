#!/bin/sh
# Builds the tool into the current directory, and runs it with the given arguments.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
tool=$PWD/tool
(
  cd "$here/tool"
  export GO111MODULE=on GOWORK=off GOFLAGS='-trimpath -buildvcs=false'
  CGO_ENABLED=0 go build -o "$tool" .
  # The shared library only makes hunts faster, and needs a C compiler.
  [ "$1" = lab-tests ] || [ -n "${LABRYS_BUILD:-}" ] ||
    CGO_ENABLED=1 go build -tags=shared -buildmode=c-shared -ldflags=-w -o "$tool.so" . 2>/dev/null ||
    rm -f "$tool.so"
)
LABRYS_SIMULATOR=$here/.. exec ./tool "$@"
