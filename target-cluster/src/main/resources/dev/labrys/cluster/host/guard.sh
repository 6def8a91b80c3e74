#!/bin/sh
# guard.sh COMMAND...: becomes the command, whose process group is killed when standard input ends.
# That happens even if the runner is killed. Until then, each line of input is a signal for the group.
# The caller must have made this process the leader of a group.
#
# The guard is in another session, and is nobody's child, so that a pause of the group spares it. It
# has no tag, so that cleanup does not kill it before the group.
setsid=setsid
command -v setsid >/dev/null || setsid=''
# shellcheck disable=SC2016
LABRYS_OWNER='' $setsid sh -c '
  cd / && trap "" HUP TERM
  {
    while read -r signal; do kill -s "$signal" -- "$1"; done
    kill -s KILL -- "$1"
  } <&3 &' guard "${setsid:+-}$$" 3<&0 >/dev/null 2>&1
exec "$@" </dev/null
