#!/bin/sh
# Builds the tool into the current directory, and runs it with the given arguments.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
mkdir -p tool-source
cp "$here"/tool/*.go "$here/../sdk/go/labrys.go" tool-source
(cd tool-source && GO111MODULE=off GOFLAGS='' CGO_ENABLED=0 go build -trimpath -o ../tool .)
LABRYS_SIMULATOR=$here/.. exec ./tool "$@"
