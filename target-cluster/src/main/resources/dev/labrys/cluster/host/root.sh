#!/bin/sh
# root.sh PREFIX COMMAND...: runs a command as root, through a prefix such as "sudo -n" if necessary.
prefix=$1
shift
[ "$(id -u)" -ne 0 ] || prefix=''
# The prefix consists of several words.
# shellcheck disable=SC2086
exec $prefix "$@"
