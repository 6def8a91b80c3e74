#!/usr/bin/env bash
# Usage: package.sh go|rust|python|java DIRECTORY
#
# Builds a package in DIRECTORY/LANGUAGE. Then builds and starts a sample project, the conformance
# node of that language, which gets the package only from a local repository.
set -euo pipefail

language=${1:?expected go, rust, python or java}
mkdir -p "${2:?expected a directory}/$language"
out=$(cd "$2/$language" && pwd)
root=$(cd "$(dirname "$0")/../.." && pwd)
sdk=$root/sdk
address=$("$root/tools/release/sync.py" --print address)
go_module=${address#https://}-go
maven_version=$("$root/tools/release/sync.py" --print version)
version=${maven_version%-SNAPSHOT}
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# Copies the package's tracked files and the license to $1.
copy_sources() {
  mkdir -p "$1"
  (cd "$sdk/$language" && git ls-files | tar -cf - -T -) | tar -xf - -C "$1"
  cp "$root/LICENSE" "$1"
}

# Starts a node without inputs, and prints the first line that it sends.
expect_greeting() {
  LABRYS_INPUT=/dev/null LABRYS_OUTPUT=/dev/stdout "$@" | grep '^labrys [0-9]'
}

build_go() {
  copy_sources "$go_module@v$version"
  zip -qrD module.zip "$go_module@v$version"
  mv module.zip "$out/labrys-go-$version.zip"
}

consume_go() {
  local versions
  # A module proxy spells "A" as "!a".
  versions=$scratch/proxy/$(perl -pe 's/[A-Z]/!\l$&/g' <<<"$go_module")/@v
  mkdir -p "$versions"
  cp "$out/labrys-go-$version.zip" "$versions/v$version.zip"
  cp "$sdk/go/go.mod" "$versions/v$version.mod"
  echo "{\"Version\": \"v$version\"}" >"$versions/v$version.info"
  export GOPROXY=file://$scratch/proxy GOSUMDB=off GOMODCACHE=$scratch/cache
  export GOFLAGS='-modcacherw -trimpath' CGO_ENABLED=0
  cp "$sdk/conformance/go/node.go" .
  go mod init sample
  go get "$go_module@v$version"
  go build "$go_module/..."
  go build
  expect_greeting ./sample
}

build_rust() {
  copy_sources .
  cargo package --no-verify --target-dir target
  cp "target/package/labrys-$version.crate" "$out"
}

consume_rust() {
  # Only the dependencies of the crate come from the registry.
  cargo vendor --quiet --locked --respect-source-config --manifest-path "$sdk/rust/Cargo.toml" vendor
  tar -xzf "$out/labrys-$version.crate" -C vendor
  echo '{"files": {}}' >"vendor/labrys-$version/.cargo-checksum.json"
  cargo init --vcs none
  echo "labrys = \"$version\"" >>Cargo.toml
  cp "$sdk/rust/examples/conformance.rs" src/main.rs
  cargo build --offline --target-dir target \
    --config 'source.crates-io.replace-with="local"' --config 'source.local.directory="vendor"'
  expect_greeting target/debug/sample
}

build_python() {
  copy_sources .
  python3 -m venv "$scratch/venv"
  "$scratch/venv/bin/pip" wheel --quiet --no-deps --wheel-dir "$out" .
}

consume_python() {
  "$scratch/venv/bin/pip" install --no-index --find-links "$out" "labrys==$version"
  cp "$sdk/conformance/node.py" .
  expect_greeting "$scratch/venv/bin/python" -I node.py
}

# Includes the other Java libraries, such as the checker.
build_java() {
  cd "$root"
  mvn -B -ntp -Dmaven.test.skip -Dmaven.install.skip -Ppublish deploy \
    -DaltDeploymentRepository="staging::file://$out"
}

consume_java() {
  JAVA_HOME=$("$root/labrys" --java-home)
  export JAVA_HOME
  mkdir -p src/main/java
  cp "$root/simulator/src/test/java/dev/labrys/simulator/protocol/ConformanceNode.java" src/main/java
  cp "$root/tools/release/src/test/sample-pom.xml" pom.xml
  mvn -B -ntp -Dmaven.repo.local=cache -Dstaging="file://$out" compiler:compile
  expect_greeting "$JAVA_HOME/bin/java" -cp "target/classes:cache/dev/labrys/labrys-sdk/$maven_version/*" \
    dev.labrys.simulator.protocol.ConformanceNode
}

mkdir "$scratch/source" "$scratch/sample"
cd "$scratch/source"
"build_$language"
cd "$scratch/sample"
"consume_$language"
