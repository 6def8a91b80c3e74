#!/bin/sh
# Creates a patched and mutated copy of a library in the current directory, with its system file
# mutated.yaml and the list mutants.tsv.
#
#   prepare.sh SYSTEM SAMPLE SIZE
set -eu
system=$1
here=$(cd "$(dirname "$0")" && pwd)
root=$here/../../..
export GO111MODULE=on GOWORK=off GOFLAGS='-trimpath -buildvcs=false' CGO_ENABLED=0

case $system in
  etcd-raft)
    module=go.etcd.io/raft/v3
    files='raft.go log.go log_unstable.go rawnode.go read_only.go confchange/confchange.go confchange/restore.go
      quorum/joint.go quorum/majority.go tracker/inflights.go tracker/progress.go tracker/tracker.go'
    ;;
  hashicorp-raft)
    module=github.com/hashicorp/raft
    files='raft.go replication.go commitment.go configuration.go snapshot.go fsm.go state.go future.go'
    ;;
  *) echo "expected etcd-raft or hashicorp-raft instead of '$system'" >&2 && exit 64 ;;
esac

rm -rf library
release=$(go -C "$root/systems/$system" list -f '{{.Dir}}' "$module")
sh "$root/systems/_build/patches/apply.sh" "$release" "$root/systems/$system/bugs"
[ ! -s rejected-patches.txt ]
find library -name '*.go' -exec sed -i "s|\"[^\"]*/labrys-go\"|labrys \"$module/mutant\"|" {} +
cp -R "$here/mutant" library
go -C "$here" build -o "$PWD/mutate" .
# shellcheck disable=SC2086
(cd library && ../mutate -runtime "$module/mutant" -sample "$2" -size "$3" $files) >mutants.tsv
cat >mutated.yaml <<END
extends: $system
name: mutated
settings: {library: "$PWD/library", mutant: 0}
environment: {LABRYS_MUTANT: "{mutant}"}
END
