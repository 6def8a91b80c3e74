name: libraft
description: libraft, the C library behind dqlite and LXD, in the simulator
needs:
  gcc: "install Debian's packages gcc and libraft-dev"
build: ["/bin/sh", "{here}/build.sh", "{here}", "{build}/node", "{library}"]
driver: adapter
simulate: "{build}/node"
# The library draws a timeout of 150 to 300 ms, and checks it every 30 ms.
election-timeout: 330ms
# The default recovery bound applies: node.c limits a snapshot to 300 ms, and a catch-up round to 750 ms.

status: true
settings:
  log-level: {default: info, values: [info, debug]}
  # The absolute path of a source tree or an installation prefix. "system" is the installed library.
  library: system
  pre-vote: "false"
  snapshot-threshold: "1024"
  snapshot-trailing: "2048"
vary:
  pre-vote: ["false", "true"]
  snapshot-threshold: ["4", "16", "1024"]
  snapshot-trailing: ["1", "8", "2048"]
tolerates: [membership-changes]
