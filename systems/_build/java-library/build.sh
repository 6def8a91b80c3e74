#!/bin/sh
# Compiles an adapter in the current directory. If LIBRARY is a working tree, this also compiles its
# MODULE, which must have the source file MARKER.
#
#   build.sh JAVA_HOME ADAPTER CLASSPATH LIBRARY MODULE MARKER [COVERAGE [PATCHES SOURCE_JARS]]
#
# With PATCHES, it also compiles the classes that the fixes of known bugs change.
# The adapter runs with the argument file ./options and the class path classes:modules:jars/*:CLASSPATH.
# For coverage, CLASSPATH must begin with the release and include JaCoCo's agent. It may also
# include the sources of the release.
set -eu
bin=$1/bin adapter=$2 classpath=$3 library=$4 module=$5 marker=$6 coverage=${7:-}
patches=${8:-} source_jars=${9:-}

fail() {
  echo "library=$library: $1" >&2
  exit 1
}

# Arguments: a directory of sources, and options for javac. Setting a source path hides the sources
# of the release. The folder of an adapter's bugs has tests with other dependencies.
compile() {
  find "$1/" -name bugs -prune -o -name '*.java' ! -name module-info.java -print | sed 's/[\\"]/\\&/g; s/.*/"&"/' >sources
  shift
  "$bin/javac" -J-XX:TieredStopAtLevel=1 -g -nowarn -proc:none -XDignore.symbol.file -d classes \
    -sourcepath classes -cp "classes:modules:jars/*:$classpath" "$@" @sources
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

# Enables JaCoCo for the package of MARKER, and copies its classes and sources to ./measured.
prepare_coverage() {
  package=$(dirname "$marker")
  agent=$(printf '%s\n' "$classpath" | tr : '\n' | grep 'org\.jacoco\.agent-.*-runtime\.jar$')
  echo "\"-javaagent:$agent=destfile=$PWD/jacoco.exec,includes=$(echo "$package" | tr / .).*\"" >options
  mkdir -p "measured/$package"
  if [ -d "$library" ]; then
    cp -R "classes/$package/." "measured/$package"
    cp -R "$library/$module/src/main/java/$package/." "measured/$package"
  else
    release=${classpath%%:*}
    for jar in "$release" "${release%.jar}-sources.jar"; do
      [ ! -f "$jar" ] || (cd measured && "$bin/jar" xf "$jar" "$package/")
    done
  fi
}

# Patches the sources in the directory $1, and copies the files that have changed to ./patched.
apply_patches() {
  sh "$(dirname "$0")/../patches/apply.sh" "$1" "$patches"
  mkdir patched
  sed -n 's|^+++ b/||p' "$patches"/*/*.patch | sort -u | while read -r file; do
    [ ! -f "library/$file" ] || cmp -s "$1/$file" "library/$file" || (cd library && tar -c -f - "$file") | tar -x -f - -C patched
  done
}

mkdir classes modules jars
touch options
if [ -d "$library" ]; then
  [ -f "$library/$module/src/main/java/$marker" ] ||
    fail "expected the root of a working tree, with $module/src/main/java/$marker"
  copy_built_files
  compile "$library/$module/src/main/java" -source 17 ||
    fail "$module does not compile. If it needs newer modules, build them; put new dependencies in $module/build/dependencies"
  [ -z "$patches" ] || apply_patches "$library/$module/src/main/java"
elif [ -n "$patches" ]; then
  mkdir release
  printf '%s\n' "$source_jars" | tr : '\n' | while read -r jar; do (cd release && "$bin/jar" xf "$jar"); done
  apply_patches release
fi
# Like the releases, these classes must not link string concatenations at run time.
[ ! -d patched ] || [ -z "$(ls patched)" ] || compile patched -source 17 -XDstringConcat=inline ||
  fail "the patches for known bugs don't compile with this version"
compile "$adapter" || fail "the adapter does not compile with this version of the library"
[ "$coverage" != true ] || prepare_coverage
