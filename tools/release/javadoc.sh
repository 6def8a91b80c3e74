#!/bin/sh
# javadoc.sh JAVA_HOME CLASSPATH DIRECTORY: writes the Javadoc of the types that have @PublicApi.
set -eu
cd "$(dirname "$0")/../.."
grep -rl --include '*.java' '^@PublicApi' ./*/src/main checker/run/src/main harness/*/src/main |
  xargs "$1/bin/javadoc" -quiet -notimestamp -Xdoclint:none -doctitle 'The Java API of Labrys' -cp "$2" -d "$3"
