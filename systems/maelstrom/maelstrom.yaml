# Nodes written for Maelstrom, unmodified: see docs/reference/systems.md.
name: maelstrom
description: "a node written for Maelstrom's workload lin-kv: --set bin='python3 raft.py'"
needs:
  python3: "install Debian's package python3"
start: python3 {here}/bridge.py {working-directory} {bin} {id} {peer} {client} {others}
election-timeout: 4s
settings:
  bin:
workload: register
# Maelstrom nodes keep all state in memory and need not handle duplicate messages.
does-not-tolerate: [kill, power-loss, duplicates]
faults: partition,latency,unreliable:duplicate=0%,pause
framing: lines
verify:
  - {set: {bin: "python3 {here}/single_copy.py"}, expect: valid}
  - {set: {bin: "python3 {here}/single_copy.py stale-reads"}, expect: [stale-read, inconsistent-history]}
