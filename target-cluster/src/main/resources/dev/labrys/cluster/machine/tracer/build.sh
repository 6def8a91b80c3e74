#!/bin/sh
# Builds ./tracer from the sources beside this script. It is static, so that it runs on any host.
set -eu
here=${0%/*}
command -v "${CC:=cc}" >/dev/null || { echo 'install GCC 16, or use a release archive' >&2; exit 69; }
compile() {
  "$CC" -std=gnu23 -Wall -Wextra -D_GNU_SOURCE "$@"
}
compile -Os -fPIE -fno-stack-protector -fno-jump-tables -mgeneral-regs-only -c -o stub.o "$here/stub.c"
compile -O2 -static -s -o tracer stub.o \
  "$here/clock.c" "$here/disk.c" "$here/main.c" "$here/thread.c" "$here/timers.c"
