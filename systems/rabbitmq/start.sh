#!/bin/sh
# Usage: start.sh PROGRAM PEER_HOST PEER_PORT [ERLANG_FLAG]...
# Starts a node in its data directory, with the environment that rabbitmq.yaml defines.
set -eu
program=$1
interface="{$(echo "$2" | tr . ,)}"
port=$3
shift 3

# The launchers from conda-forge contain the path of their installation, which differs on an SSH host.
libraries=${program%/bin/*}/env/lib
if [ -d "$libraries/rabbitmq" ]; then
  export ERL_ROOTDIR="$libraries/erlang"
  program=$libraries/rabbitmq/sbin/rabbitmq-server
fi

# The module is compiled here, because only the node's own Erlang release is sure to load it.
if [ ! -s static_epmd.beam ]; then
  ERL_FLAGS='' erlc "$(dirname "$0")/static_epmd.erl"
  install -m 600 "$COOKIE_FILE" .erlang.cookie
  sync .erlang.cookie static_epmd.beam .
fi

nodes=$(echo "$PEERS" | sed 's/=[^ ]*/@localhost/g; s/ /,/g')
# A node that already has a name does not start the port mapper, which would outlive it.
exec "$program" -sname "$RABBITMQ_NODENAME" -kernel inet_dist_use_interface "$interface" \
  -erl_epmd_port "$port" -rabbit cluster_nodes "{[$nodes],disc}" "$@"
