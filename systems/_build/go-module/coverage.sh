#!/bin/sh
# Turns the counters in the current directory into a report, without generated code and the logger.
#
#   coverage.sh MODULE REPORT_DIRECTORY
set -eu
module=$1 report=$2
export GO111MODULE=on GOWORK=off GOFLAGS= CGO_ENABLED=0

ls | grep -q '^covcounters' || { echo 'no process has written its counters' >&2; exit 1; }
go tool covdata textfmt -i=. "-pkg=$module/..." -o=profile
grep -v -e '\.pb\.go:' -e '_string\.go:' -e '/logger\.go:' profile >"$report/profile.txt"
# The goroutine driver compiles an edited copy of the library.
[ ! -d gopath ] || export GO111MODULE=off GOPATH="$PWD/gopath"
go -C adapter tool cover "-html=$report/profile.txt" "-o=$report/index.html"
awk 'NR > 1 { all += $2; if ($3) ran += $2 }
  END { printf "%.1f%% of %d statements\n", 100 * ran / all, all }' "$report/profile.txt"
