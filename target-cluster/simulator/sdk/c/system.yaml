name: @SYSTEM@
needs:
  gcc: "install Debian's package gcc"
# No shell is involved. For wildcards, use: [sh, -c, 'gcc -o {build}/node {here}/*.c']
build: "gcc -O2 -g -Wall -Wextra -o {build}/node {here}/node.c {here}/labrys.c"
simulate: "{build}/node"
# The maximum election timeout of your Raft, in virtual time.
election-timeout: 300ms
# Enable this once the nodes report their state.
# status: true
