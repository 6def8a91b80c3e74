#!/bin/sh
# Inspects a host on which nodes will run.
set -eu

# describe FOLDER: prints the addresses of both ends of the SSH connection.
describe() {
  [ -d /proc/self ] || fail 'this needs Linux'
  for tool in setsid tar; do
    command -v "$tool" >/dev/null || fail "this needs the program $tool"
  done
  if [ ! -d "$1" ] || [ ! -w "$1" ]; then fail "$1 is not a writable directory"; fi
  echo "connection ${SSH_CONNECTION:-}"
}

# connect ADDRESS PORT: opens a TCP connection with whatever is installed, or prints "untested".
connect() {
  if command -v bash >/dev/null; then
    # shellcheck disable=SC2016
    bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$1" "$2"
  elif command -v nc >/dev/null; then
    nc -w 1 "$1" "$2" </dev/null
  else
    echo untested
  fi
}

fail() {
  echo "$1" >&2
  exit 1
}

"$@"
