#!/bin/sh
# Builds a release of a Go program as bin/NAME in the current directory.
# Usage: go.sh PACKAGE@VERSION NAME
set -eu
if ! command -v go >/dev/null; then
  echo "install Go (https://go.dev/dl), or select a binary with --set version=installed or version=PATH" >&2
  exit 69
fi
export CGO_ENABLED=0 GOWORK=off
# 'go install' refuses modules with replace directives, which are ignored in a dependency.
go mod init release
go get "$1"
go build -buildvcs=false -o "bin/$2" "${1%@*}"
