# PostgreSQL is no Raft. It is a control: each of its isolation levels must pass as itself, and the
# two weaker ones must fail as the next.
name: postgres
needs: {unshare: install util-linux}
settings:
  bin: /usr/lib/postgresql/15/bin
  isolation: {default: serializable, values: [read-committed, repeatable-read, serializable]}
  level: {default: serializable, type: word}
level: "{level}"
sql:
  driver: org.postgresql:postgresql:42.7.7
  url: jdbc:postgresql://{node}/postgres?sslmode=disable
  user: postgres
  isolation: "{isolation}"
# PostgreSQL refuses to run as root. With namespaces of its own, a kill also ends all its backends.
init: unshare --map-user=nobody {bin}/initdb --no-sync --auth=trust --username=postgres {data}/db
start: >-
  unshare --map-user=nobody --ipc --pid --fork --kill-child
  {bin}/postgres -D {data}/db -h {client-host} -p {client-port}
  -c unix_socket_directories= -c deadlock_timeout=20ms -c dynamic_shared_memory_type=mmap
version: "{bin}/postgres --version"
ready: database system is ready to accept connections
cluster-sizes: [1]
election-timeout: 1s
clients: 8
rate: 400
faults: kill
verify:
  - {workload: list-append, expect: valid}
  - {workload: bank, set: {isolation: repeatable-read, level: snapshot-isolation}, expect: valid}
  - {workload: list-append, set: {isolation: repeatable-read, level: snapshot-isolation}, expect: valid}
  - {workload: list-append, set: {isolation: read-committed, level: read-committed}, expect: valid}
  - {workload: list-append, set: {isolation: repeatable-read}, expect: [g2-item]}
  - {workload: list-append, set: {isolation: read-committed, level: snapshot-isolation}, expect: [g-single, g-nonadjacent]}
