#!/bin/sh
# Operations on the files of a host. None follows a symbolic link inside a folder.
set -eu

# write FILE: copies standard input to the file.
write() {
  mkdir -p "${1%/*}"
  cat >"$1"
}

# extract FOLDER: unpacks the tar archive on standard input.
extract() {
  mkdir -p "$1"
  tar -xmf - -C "$1"
}

# empty FOLDER: deletes the contents of a folder, which may be a mount point.
empty() {
  mkdir -p "$1"
  point=$(cd "$1" && pwd -P)
  if grep -qsF " $point/" /proc/self/mounts; then
    echo "a file system is mounted below $1, and its files would be deleted" >&2
    exit 1
  fi
  find "$1/" -mindepth 1 -delete
}

# copy FROM TO: replaces the contents of one folder with those of another.
copy() {
  empty "$2"
  [ ! -d "$1" ] || cp -a "$1/." "$2"
}

# restore FROM TO: copies, and syncs the copy. A node relies on having synced its files.
restore() {
  [ -d "$1" ]
  copy "$1" "$2"
  sync -f "$2" 2>/dev/null || sync
}

# run_in FOLDER COMMAND...
run_in() {
  cd "$1"
  shift
  exec "$@"
}

# list FOLDER: prints the relative path of each regular file.
list() {
  cd "$1"
  find . -type f
}

# digest FOLDER: prints a checksum of all names and contents.
digest() {
  cd "$1"
  { find . && find . -type f -exec cksum {} +; } | sort | cksum
}

# flip FILE OFFSET MASK: inverts bits of the byte at the offset, or in the middle of a shorter file.
flip() {
  offset=$(($(wc -c <"$1") / 2))
  [ "$offset" -le "$2" ] || offset=$2
  byte=$(od -An -tu1 -j "$offset" -N 1 "$1")
  printf %b "\\0$(printf %o $((${byte:-255} ^ $3)))" | dd of="$1" bs=1 seek="$offset" conv=notrunc
}

# halve FILE
halve() {
  dd if=/dev/null of="$1" bs=1 seek=$(($(wc -c <"$1") / 2))
}

# append FILE BYTES: the bytes are written as for printf.
append() {
  printf %b "$2" >>"$1"
}

"$@"
