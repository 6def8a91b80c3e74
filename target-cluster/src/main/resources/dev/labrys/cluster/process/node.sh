#!/bin/sh
# node.sh FOLDER COMMAND...: runs a node in a session of its own, in the folder of its data.
#
# The node writes to standard output. Standard error has the lines "labrys pid PID" and
# "labrys exit CODE MEMORY_KILLS". This script ends when standard input does.

memory_kills() {
  sed -n 's/^oom_kill //p' /proc/vmstat 2>/dev/null | grep . || echo 0
}

setsid=setsid
command -v setsid >/dev/null || setsid=''
before=$(memory_kills)
# shellcheck disable=SC2016
$setsid sh -c 'echo "labrys pid $$" >&2; exec 2>&1; mkdir -p "$1" && cd "$1" && shift && exec "$@"' node "$@"
echo "labrys exit $? $(($(memory_kills) - before))" >&2
cat >/dev/null
