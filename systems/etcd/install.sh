#!/bin/sh
# Usage: install.sh VERSION FAILPOINTS
#
# Builds a release of etcd as bin/etcd. If FAILPOINTS is true, gofail first turns the failpoints in
# a copy of the server's module from comments into code.
set -eu
server=go.etcd.io/etcd/server/v3
[ "$2" = true ] || exec sh "${0%/*}/../_build/install/go.sh" "$server@v$1" etcd

export CGO_ENABLED=0 GOWORK=off GOFLAGS='-mod=mod -buildvcs=false'
go mod init failpoints
gofail=go.etcd.io/gofail
go get "$server@v$1" "$gofail@v0.2.0"

# copy MODULE DIRECTORY
copy() {
  cp -R "$(go list -m -f '{{.Dir}}' "$1")" "$2"
  chmod -R u+w "$2"
  go mod edit -replace "$1=./$2"
}
copy "$server" server
grep -rl --include='*.go' '// gofail:' server | xargs go run "$gofail" enable
# Panic in a new goroutine. Unwinding would release locks, and crash others on half-changed state.
copy "$gofail" gofail
sed -i.orig 's/panic(fmt.Sprintf("failpoint panic.*/go &; select {}/' gofail/runtime/terms.go
grep -q 'go panic' gofail/runtime/terms.go
go build -o bin/etcd "$server"
rm -r server gofail
