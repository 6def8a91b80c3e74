#!/bin/sh
# Usage: build.sh ADAPTER_DIRECTORY OUTPUT LIBRARY
set -eu
here=$1 output=$2 library=$3

if [ "$library" = system ]; then
  if ! echo '#include <raft.h>' | gcc -E - >/dev/null 2>&1; then
    echo "raft.h not found: install Debian's package libraft-dev, or use --set library=DIRECTORY" >&2
    exit 1
  fi
  set -- -lraft
elif [ -f "$library/src/raft.c" ]; then
  # Compile the core of a source tree. It needs neither a configure step nor libuv.
  set -- -D_GNU_SOURCE -I"$library/include"
  for source in "$library"/src/*.c; do
    case ${source##*/} in
      uv*.c | fixture.c | compress.c | syscall.c) ;;
      *) set -- "$@" "$source" ;;
    esac
  done
elif [ -f "$library/include/raft.h" ]; then
  set -- -I"$library/include" -L"$library/lib" -Wl,-rpath,"$library/lib" -lraft
else
  echo "library must be the absolute path of a directory with src/raft.c or include/raft.h: $library" >&2
  exit 1
fi

# CFLAGS=-fsanitize=address prints the stack of a segmentation fault.
exec gcc -std=gnu23 -O1 -g ${CFLAGS:-} -o "$output" -I"$here/../../sdk/c" \
  "$here/../../sdk/c/labrys.c" "$here/node.c" "$here/storage.c" "$here/codec.c" "$@"
