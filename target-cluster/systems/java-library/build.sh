#!/bin/sh
# Compiles an adapter in the current directory. If LIBRARY is a working tree, this also compiles its
# MODULE, which must have the source file MARKER.
#
#   build.sh JAVA_HOME ADAPTER CLASSPATH LIBRARY MODULE MARKER
#
# The adapter runs with the class path classes:modules:jars/*:CLASSPATH.
set -eu
javac=$1/bin/javac adapter=$2 classpath=$3 library=$4 module=$5 marker=$6

fail() {
  echo "library=$library: $1" >&2
  exit 1
}

# Arguments: a directory of sources, and options for javac.
compile() {
  find "$1/" -name '*.java' ! -name module-info.java | sed 's/[\\"]/\\&/g; s/.*/"&"/' >sources
  shift
  "$javac" -J-XX:TieredStopAtLevel=1 -g -nowarn -proc:none -XDignore.symbol.file -d classes \
    -cp "classes:modules:jars/*:$classpath" "$@" @sources
}

# Copies the output of the tree's own build, so that a later build does not disturb a hunt.
copy_built_files() {
  for built in "$library"/*/build/classes/java/main "$library"/*/target/classes; do
    [ ! -d "$built" ] || cp -R "$built/." modules
  done
  # Kafka's build collects the dependencies of all server modules in core.
  for jar in "$library"/core/build/dependant-libs*/*.jar "$library/$module"/build/dependencies/*.jar; do
    [ ! -f "$jar" ] || cp "$jar" jars
  done
}

mkdir classes modules jars
if [ -d "$library" ]; then
  [ -f "$library/$module/src/main/java/$marker" ] ||
    fail "expected the root of a working tree, with $module/src/main/java/$marker"
  copy_built_files
  compile "$library/$module/src/main/java" -source 17 ||
    fail "$module does not compile. If it needs newer modules, build them; put new dependencies in $module/build/dependencies"
fi
compile "$adapter" || fail "the adapter does not compile with this version of the library"
