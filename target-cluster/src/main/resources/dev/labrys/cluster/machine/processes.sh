#!/bin/sh
# Signals and measures the processes of a node. An action fails unless its effect can be seen.
#
# A node is given by the IDs of its first processes. It includes their groups, their sessions and their
# descendants, because a launcher may start the server in another group.
export LC_ALL=C

# Prints the processes whose status, after the command name, matches a regular expression.
matching() {
  grep -slE "\\) $1[^)]*\$" /proc/[0-9]*/stat | cut -d / -f 3
}

alternatives() {
  (IFS='|' && echo "($*)")
}

# members PID...
members() {
  ids=$(alternatives "$@")
  # shellcheck disable=SC2046
  set -- "$@" $(matching ". [0-9]+ ($ids [0-9]+|[0-9]+ $ids) ")
  all=$*
  while [ $# -gt 0 ]; do
    # shellcheck disable=SC2046
    set -- $(matching ". $(alternatives "$@") ")
    all="$all $*"
  done
  # shellcheck disable=SC2086
  printf '%s\n' $all | sort -un
}

# are_in STATES PID...: tests whether every thread is in one of these states, or has exited.
are_in() {
  states=$1
  shift
  for process; do
    if [ -d /proc/self ]; then
      ! grep -qsE "\\) [^${states}ZXx] [^)]*\$" "/proc/$process"/task/*/stat || return 1
    else
      ! ps -o state= -p "$process" | grep -q "^[^${states}Z]" || return 1
    fi
  done
}

# await SECONDS COMMAND...
await() {
  deadline=$(($(date +%s) + $1))
  shift
  until "$@"; do
    [ "$(date +%s)" -le "$deadline" ] || return 1
    sleep 0.01
  done
}

# send SIGNAL PID...: signals the members, and leaves them in $pids. Signaling a group at once also
# reaches a process that is just being forked.
send() {
  signal=$1
  shift
  pids=$(members "$@")
  for process in $pids; do
    kill -s "$signal" -- "-$process" || kill -s "$signal" "$process"
  done 2>/dev/null
}

# check PID...: fails unless the processes exist and may be signaled.
check() {
  [ $# -gt 0 ] || fail 'no process of the node was found'
  kill -0 "$@"
}

# The remaining actions expand lists of process IDs.
# shellcheck disable=SC2086
{
  # A thread in uninterruptible sleep stops before it returns to user space.
  pause() {
    check "$@" && send STOP "$@"
    await 10 are_in Tt $pids || are_in TtD $pids || fail 'SIGSTOP had no effect'
  }

  # Like pause, but does not wait for system calls, which may be waiting for the disk.
  halt() {
    send STOP "$@"
    are_in TtD $pids || sleep 0.05
  }

  resume() {
    send CONT "$@"
    are_in RSDIt $pids || fail 'SIGCONT had no effect'
  }

  destroy() {
    send KILL "$@"
    await 10 are_in '' $pids || fail 'SIGKILL had no effect'
  }

  # stop SECONDS PID: sends SIGTERM to the first process, and then to any that it leaves behind. A
  # second SIGTERM often tells a server to skip its shutdown. Prints "running" on timeout.
  stop() {
    all_members=$(members "$2")
    kill -s TERM "$2" 2>/dev/null
    kill -s CONT $all_members 2>/dev/null
    if await "$1" are_in '' "$2"; then
      kill -s TERM $all_members 2>/dev/null
      await "$1" are_in '' $all_members && return
    fi
    echo running
  }

  # destroy_tagged TAG: kills the processes of a run, including daemons and any that they start.
  destroy_tagged() {
    for _ in 1 2 3 4 5 6 7 8 9 10; do
      tagged=$(grep -slzxF "LABRYS_OWNER=$1" /proc/[0-9]*/environ | cut -d / -f 3)
      [ -n "$tagged" ] || return 0
      destroy $tagged
    done
    fail 'new processes keep appearing'
  }

  # measure PID [FOLDER]: prints amounts, to be added up by their first word.
  measure() {
    for process in $(members "$1"); do
      sed -n 's/^VmRSS:[^0-9]*\([0-9]*\) kB/memory-kib \1/p' "/proc/$process/status"
      if [ -r "/proc/$process/fd" ]; then count descriptors "/proc/$process"/fd/*; fi
    done 2>/dev/null
    if [ -r "${2:-}" ]; then
      echo disk 0
      find "$2/" -type f -exec stat -c 'disk %s' {} + 2>/dev/null
    fi
    true
  }
}

count() {
  echo "$1 $(($# - 1))"
}

install_tracer() {
  cat >"$1.$$" && chmod 755 "$1.$$" && mv "$1.$$" "$1"
}

# probe_tracer FOLDER: skews the clock of a process that, like a node, is not the tracer's child.
probe_tracer() {
  [ "$(uname -m)" = x86_64 ] || fail 'this needs x86-64'
  folder=$(mktemp -d "$1/labrys-probe.XXXXXX") || exit
  sleep 30 >/dev/null 2>&1 &
  trap 'kill $!; rm -r "$folder"' EXIT
  install_tracer "$folder/tracer" && echo 1 0 0 0 0 0 0 | "$folder/tracer" "$folder" / $! >/dev/null
}

# trace TRACER LEASE DATA PID
trace() {
  # shellcheck disable=SC2046
  exec "$1" "$2" "$3" "$4" $(members "$4")
}

# in_container ID: prints the processes of a container, the oldest first.
in_container() {
  grep -slE "([/:]|containerd-|docker-|crio-)$1" /proc/[0-9]*/cgroup | cut -d / -f 3 | sort -n
}

fail() {
  echo "$1" >&2
  exit 1
}

# Signals to 0 or -1 would reach unrelated processes.
case $1 in
check | pause | halt | resume | destroy | stop)
  for argument; do
    case $argument in "$1" | [2-9] | [1-9][0-9]*) ;; *) fail "'$argument' is not the ID of a server" ;; esac
  done
  ;;
esac
"$@"
