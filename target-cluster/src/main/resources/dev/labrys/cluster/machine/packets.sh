#!/bin/sh
# Drops and delays packets in the network namespace of the caller. Needs root. See PacketFilter.
set -eu
PATH=$PATH:/usr/sbin:/sbin

# The handle that identifies the queues of Labrys.
handle=1abe:

can_drop() {
  command -v nft >/dev/null || fail 'this needs the program nft (nftables)'
  nft list tables >/dev/null 2>&1 || fail "this needs root, or NET_ADMIN, and a kernel with nftables"
}

can_delay() {
  command -v tc >/dev/null || fail 'this needs the program tc (iproute2)'
  if unshare --net true 2>/dev/null; then
    unshare --net tc qdisc add dev lo root netem delay 1ms 2>/dev/null || fail 'this needs a kernel with netem'
    return
  fi
  # A container may not create namespaces.
  ip link add "labrys$$" type veth peer name "labrys$$p"
  trap 'ip link delete "labrys$$"' EXIT
  tc qdisc add dev "labrys$$" root netem delay 1ms 2>/dev/null || fail 'this needs a kernel with netem'
}

# replace TABLE CHAINS [ADDRESS DELAY JITTER RATE]...: replaces all rules in one transaction, and sets
# the delay and the rate of the packets to each address.
replace() {
  printf '%s\n' "table $1" "delete table $1" "table $1 { $2 }" | nft -f -
  shift 2
  [ $# -gt 0 ] || remove_delays
  band=1
  while [ $# -gt 0 ]; do
    delay $((band += 1)) "$1" "$2" "$3" "$4"
    shift 4
  done
}

# update TABLE ...: prints the counters, and replaces the rules. Fails if another program has flushed them.
update() {
  counters "$1"
  replace "$@"
}

counters() {
  nft "list table $1"
}

remove() {
  printf '%s\n' "table $1" "delete table $1" | nft -f -
  remove_delays
}

# delay BAND ADDRESS DELAY JITTER RATE
delay() {
  device=$(ip -o route get "$2" | sed -n 's/.* dev \([^ ]*\).*/\1/p')
  case $(tc qdisc show dev "$device" root | cut -d ' ' -f 2,3) in
  "prio $handle") ;;
  '' | *' 0:') tc qdisc replace dev "$device" root handle "$handle" prio bands 16 priomap 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 ;;
  *) fail "$device has a custom qdisc, which would be replaced" ;;
  esac
  class=$handle$(printf %x "$1")
  if tc qdisc show dev "$device" | grep -q "netem .* parent $class "; then
    verb=change
  else
    verb=add
    case $2 in *:*) protocol=ipv6 match=ip6 ;; *) protocol=ip match=ip ;; esac
    tc filter add dev "$device" parent "$handle" protocol "$protocol" u32 match "$match" dst "$2" flowid "$class"
  fi
  # The default queue of netem would drop some of the delayed packets.
  tc qdisc "$verb" dev "$device" parent "$class" netem delay "$3" "$4" rate "$5" limit 1000000
}

remove_delays() {
  [ -z "$keeps_delays" ] || return 0
  for device in $(tc qdisc show 2>/dev/null | sed -n "s/^qdisc prio $handle dev \\([^ ]*\\).*/\\1/p"); do
    tc qdisc del dev "$device" root
  done
}

fail() {
  echo "$1" >&2
  exit 1
}

# A bridge has no queues of ours, and may share its namespace with a host that has.
case ${2:-} in bridge*) keeps_delays=yes ;; *) keeps_delays='' ;; esac
"$@"
