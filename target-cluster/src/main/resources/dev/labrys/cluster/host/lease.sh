#!/bin/sh
# A lease on a host: a folder with the commands that undo a run's changes. A watcher runs them as
# soon as the runner disconnects or stops sending heartbeats. See HostLease.
#
# The commands are the files FOLDER/undo/SUBJECT-NUMBER. Renaming that folder to FOLDER/expired ends the
# lease in one step, so no fault can begin whose undo command will not be run.

# hold SECONDS: creates the lease, and echoes each heartbeat from standard input.
hold() {
  mkdir -m 700 "$folder" "$folder/undo" || exit
  trap expire EXIT
  trap exit HUP PIPE TERM
  echo 0 >"$folder/heartbeat"
  (
    trap '' TERM
    watch "$1" </dev/null >/dev/null 2>&1 &
    echo $! >"$folder/watcher"
  )
  while read -r beat && [ -d "$folder/undo" ]; do
    # Truncating the file would make ext4 flush it.
    echo "$beat" 1<>"$folder/heartbeat"
    echo "$beat"
  done
}

# Counts sleeps instead of reading the clock, which a fault may have changed.
watch() {
  trap 'mv "$folder/undo" "$folder/expired"' HUP TERM
  remaining=$1 seen=''
  while [ -d "$folder/undo" ] && [ "$remaining" -gt 0 ]; do
    sleep 1 &
    wait $!
    read -r beat <"$folder/heartbeat"
    if [ "$beat" = "$seen" ]; then remaining=$((remaining - 1)); else remaining=$1 seen=$beat; fi
  done
  mv "$folder/undo" "$folder/expired"
  attempts=600
  until undo_all || [ $((attempts -= 1)) -eq 0 ]; do sleep 1; done
}

expire() {
  mv "$folder/undo" "$folder/expired" 2>/dev/null
  ! is_watched || kill -s TERM "$watcher"
}

# The folder may be older than the last boot, so another process may have the watcher's ID.
is_watched() {
  watcher=$(cat "$folder/watcher" 2>/dev/null) && kill -0 "$watcher" 2>/dev/null &&
    { [ ! -d /proc/self ] || grep -qsF "$folder" "/proc/$watcher/cmdline"; }
}

# Undoes all subjects concurrently, and removes the folder if that has succeeded. The subshell keeps a
# signal to the watcher from ending the wait.
undo_all() {
  (
    for subject in $(printf '%s\n' "$folder"/expired/* | sed -n 's|.*/\([0-9]*\)-[0-9]*$|\1|p' | sort -u); do
      undo_subject "$subject" &
    done
    wait
  )
  set -- "$folder"/expired/*
  [ ! -f "$1" ] && rm -rf "$folder"
}

# Runs the commands of a subject, the newest first, until one fails. A command whose fault is still
# being injected is kept, because that fault may take effect later.
undo_subject() {
  subject=$1
  shift
  for file in "$folder/expired/$subject"-*; do set -- "$file" "$@"; done
  for file; do
    if is_injecting "$file"; then
      run_undo "$file"
    elif run_undo "$file"; then
      rm -f "$file"
    else
      mv "$output" "$folder/error"
      return
    fi
  done
}

# The output goes to a file, because a server that the command starts would keep a pipe open.
run_undo() {
  output=$folder/output-${1##*/}
  sh "$1" </dev/null >"$output" 2>&1
}

is_injecting() {
  for marker in "${1%/*}/.injecting-${1##*/}".*; do
    ! kill -0 "${marker##*.}" 2>/dev/null || return 0
    rm -f "$marker"
  done
  return 1
}

# inject NAME UNDO COMMAND...: stores the undo command, and then runs the command.
inject() {
  name=$1
  {
    true >"$folder/undo/.injecting-$name.$$" &&
      printf '%s\n' "$2" >"$folder/undo/.new-$name" &&
      mv "$folder/undo/.new-$name" "$folder/undo/$name"
  } 2>/dev/null || fail "the lease $folder has expired, or its disk is full"
  shift 2
  "$@"
  status=$?
  rm -f "$folder"/*/".injecting-$name.$$"
  exit "$status"
}

# undo NAME: runs an undo command now.
undo() {
  [ -d "$folder/undo" ] || fail "the lease $folder has expired"
  ! is_injecting "$folder/undo/$1" || fail 'the fault is still being injected'
  [ ! -f "$folder/undo/$1" ] || run_undo "$folder/undo/$1" || fail "$(tail -n 5 "$output")"
}

# heal NAME: runs an undo command now, and removes it.
heal() {
  undo "$1"
  disarm "$1"
}

# disarm NAME: removes an undo command.
disarm() {
  rm -f "$folder/undo/$1"
}

# Ends the lease, and waits until everything is undone.
release() {
  rm -f "$folder/error"
  expire
  while [ -d "$folder" ] && [ ! -f "$folder/error" ] && is_watched; do sleep 0.05; done
  [ -d "$folder" ] || return 0
  { ! is_watched && undo_all; } || fail "$(tail -n 5 "$folder/error")"
}

# list PREFIX: prints this user's leases in the folder, each after the word "held" or "abandoned".
list() {
  for folder in "$folder/$1"*; do
    # Every shell in use has -O.
    # shellcheck disable=SC3067
    if [ -d "$folder" ] && [ ! -L "$folder" ] && [ -O "$folder" ]; then
      if [ -d "$folder/undo" ] && is_watched; then state=held; else state=abandoned; fi
      echo "$state ${folder##*/}"
    fi
  done
}

fail() {
  echo "$1" >&2
  exit 1
}

action=$1 folder=$2
shift 2
"$action" "$@"
