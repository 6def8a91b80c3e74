#!/bin/sh
# Copies a library to ./library, and applies the fix and the probe of each known bug. The bugs whose
# patches don't apply are skipped, and listed in ./rejected-patches.txt.
#
#   [LIBRARY_SERIES=MAJOR.MINOR] apply.sh LIBRARY_DIRECTORY BUGS_DIRECTORY [PACKAGE_SUBDIRECTORY]
set -eu
export LC_ALL=C
command -v git >/dev/null || { echo 'install Git, which applies the known fixes' >&2; exit 69; }
[ -d "$2" ] || { echo "$2 is not a directory of bugs" >&2; exit 64; }

mkdir library
tar -c -f - -C "$1" --exclude=.git --exclude=target . | tar -x -f - -C library
chmod -R u+w library
: >rejected-patches.txt
for fix in "$2"/*/fix.patch; do
  bug=${fix%/*}
  # A library with several release lines has separate bugs for each.
  [ -z "${LIBRARY_SERIES:-}" ] || grep -q "^versions:.*$LIBRARY_SERIES\." "$bug/bug.yaml" || continue
  series=-${LIBRARY_SERIES:-}
  [ -f "$bug/fix$series.patch" ] || series=
  # Within some other checkout, Git would silently skip all files.
  cat "$bug/fix$series.patch" "$bug/probe$series.patch" |
    GIT_DIR=/dev/null git -C "library/${3:-.}" apply >&2 ||
    echo "${bug##*/}" >>rejected-patches.txt
done
