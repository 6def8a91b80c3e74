#!/bin/sh
# Builds the node in the current directory. Usage: build.sh WORKING_FOLDER LIBRARY
# LIBRARY is "debian", a version such as v3.6.0, or the directory of a working copy.
set -eu
here=$(dirname "$0") build=$PWD library=$2
debian=/usr/share/gocode
source=$build/go/src/node

fail() {
  echo "$1" >&2
  exit 1
}

# The library's import path has changed twice.
copy_adapter() {
  mkdir -p "$source"
  for file in "$here"/*.go "$here/../../simulator/sdk/go/labrys.go"; do
    sed "s|\"go.etcd.io/etcd/raft|\"$1|" "$file" >"$source/${file##*/}"
  done
  cd "$source"
}

build_with_debian_packages() {
  copy_adapter "$1"
  GO111MODULE=off GOPATH=$build/go:$debian go build -trimpath -o "$build/node" .
}

build_with_modules() {
  copy_adapter "$1"
  go mod init node
  go mod edit "$2"
  go mod tidy
  go build -trimpath -buildvcs=false -o "$build/node" .
}

case $library in
debian)
  for module in go.etcd.io/etcd/raft/v3 go.etcd.io/etcd/raft; do
    if [ -f "$debian/src/$module/rawnode.go" ]; then
      build_with_debian_packages $module
      exit
    fi
  done
  fail "etcd's raft library is not installed: install Debian's package golang-etcd-server-dev, or pass --set library=v3.6.0"
  ;;
v3.5.*) build_with_modules go.etcd.io/etcd/raft/v3 "-require=go.etcd.io/etcd/raft/v3@$library" ;;
v3.6.*) build_with_modules go.etcd.io/raft/v3 "-require=go.etcd.io/raft/v3@$library" ;;
*)
  cd "$1"
  [ -f "$library/rawnode.go" ] ||
    fail "library=$library: expected 'debian', a version v3.5.x or v3.6.x, or the directory that contains rawnode.go"
  library=$(cd "$library" && pwd)
  module=$(sed -n 's|.*"\(.*\)/raftpb"$|\1|p' "$library/rawnode.go")
  ! grep -q google.golang.org/protobuf "$library/raftpb/raft.pb.go" ||
    fail "library=$library: the adapter does not support the message types of v3.7 and later"
  # Debian's protobuf packages make the build work offline.
  if [ -f "$library/go.mod" ] && [ ! -d $debian/src/github.com/gogo/protobuf ]; then
    build_with_modules "$module" "-replace=$module=$library"
  else
    mkdir -p "$build/go/src/${module%/*}"
    ln -s "$library" "$build/go/src/$module"
    build_with_debian_packages "$module"
  fi
  ;;
esac
