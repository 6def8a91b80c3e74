#!/bin/sh
# Builds ./stub and ./vdso.so.
set -eu
here=${0%/*}
command -v "${CC:=cc}" >/dev/null || { echo 'install GCC 16, or use a release archive' >&2; exit 69; }
compile() {
  "$CC" -std=gnu23 -O2 -Wall -Wextra -D_GNU_SOURCE -U_FORTIFY_SOURCE -ffreestanding -nostdlib -fno-stack-protector \
    -fno-strict-aliasing -fcf-protection=none -mgeneral-regs-only "$@"
}
compile -shared -fPIC -Wl,--hash-style=both,-T,"$here/vdso.ld",-soname=linux-vdso.so.1 -o vdso.so "$here/vdso.c"
compile -static -fno-pie -no-pie -Wl,-Ttext-segment=0x70000000 -o stub \
  "$here/kernel.c" "$here/loader.c" "$here/signals.c" "$here/threads.c" "$here/traps.c"
