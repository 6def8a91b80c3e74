#!/bin/sh
# Builds a stepped Go adapter as ./node: for hunts, or for the debugger or profile that LABRYS_BUILD names.
#
#   stepped.sh DIRECTORY [FLAG]...
set -eu
adapter=$1 output=$PWD
shift
case ${LABRYS_BUILD:-} in
  debug) set -- '-gcflags=all=-N -l' -gcflags=std= "$@" ;;
  profile)
    sh "$(dirname "$0")/build.sh" profile "$adapter"
    set -- -trimpath "-overlay=$output/overlay.json" "$@"
    ;;
  *) set -- -trimpath "$@" ;;
esac
cd "$adapter"
exec go build -buildvcs=false -o "$output/node" "$@" .
