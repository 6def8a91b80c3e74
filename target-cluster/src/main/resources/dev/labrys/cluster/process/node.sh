#!/bin/sh
# node.sh COMMAND...: runs a node in a session of its own.
#
# The node writes to standard output. Standard error has the lines "labrys pid PID", from start.sh,
# and "labrys exit CODE MEMORY_KILLS". This script ends when standard input does.

memory_kills() {
  sed -n 's/^oom_kill //p' /proc/vmstat 2>/dev/null | grep . || echo 0
}

setsid=setsid
command -v setsid >/dev/null || setsid=''
before=$(memory_kills)
$setsid "$@"
echo "labrys exit $? $(($(memory_kills) - before))" >&2
cat >/dev/null
