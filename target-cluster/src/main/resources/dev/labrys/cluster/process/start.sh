#!/bin/sh
# start.sh FOLDER COMMAND...: reports its process ID, and becomes the command, in that folder.
#
# The runner may pause a node as soon as it knows this ID, so the guard must be in place before.
echo "labrys pid $$" >&2
exec 2>&1
mkdir -p "$1" && cd "$1" && shift && exec "$@"
