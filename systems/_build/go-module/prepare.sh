#!/bin/sh
# Copies an adapter's module to ./adapter, makes it use a version or a working tree of its library,
# and prints the directory of that library.
#
#   prepare.sh ADAPTER MODULE LIBRARY [PATCHES]
set -eu
adapter=$1 module=$2 library=$3 patches=${4:-}

fail() {
  echo "$1" >&2
  exit 1
}

required=$(sed -n 's/^go 1\.\([0-9]*\).*/\1/p' "$adapter/go.mod")
installed=$(go version | sed -n 's/.* go1\.\([0-9]*\).*/\1/p')
[ "${installed:-0}" -ge "$required" ] ||
  fail "this system needs Go 1.$required or later, but the PATH has 1.$installed; see https://go.dev/dl"

mkdir adapter
cp "$adapter"/*.go "$adapter/go.mod" "$adapter/go.sum" adapter
here=$(cd "$(dirname "$0")" && pwd)
client=$(cd "$here/../../../sdk/go" && pwd)
cd adapter
go mod edit "-replace=labrys.invalid/labrys/labrys-go=$client"
if [ -d "$library" ]; then
  grep -qsx "module $module" "$library/go.mod" ||
    fail "library=$library: this directory has no go.mod of $module"
  go mod edit "-replace=$module=$library"
else
  go mod edit "-require=$module@v${library#v}"
fi
go list -mod=mod -deps . >/dev/null ||
  fail "library=$library or a dependency could not be loaded; check the version, the network and GOPROXY"
source=$(go list -mod=mod -f '{{.Dir}}' "$module")
if [ -n "$patches" ]; then
  (cd .. && sh "$here/../patches/apply.sh" "$source" "$patches")
elif [ "${LABRYS_BUILD:-}" = profile ] && [ ! -d "$library" ]; then
  # Code in the module cache can't be instrumented.
  cp -R "$source" ../library
  chmod -R u+w ../library
fi
[ ! -d ../library ] || go mod edit "-replace=$module=../library"
echo "$source"
