name: @SYSTEM@
needs:
  gcc: "install Debian's package gcc"
build: [sh, -c, 'cd "$0" && gcc -O2 -g -Wall -Wextra $CFLAGS -o "$1" node.c labrys.c', "{here}", "{build}/node"]
driver: adapter
simulate: "{build}/node"
# The maximum election timeout of your Raft, in virtual time.
election-timeout: 300ms
# Enable this once the nodes report their state.
# status: true
