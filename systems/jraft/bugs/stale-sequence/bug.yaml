title: A late response of a closed connection blocks all responses of the next one
effect: outage
versions: [1.4.1]
needs: our fix of closed-connection
found-by: run
upstream:
  status: not-searched
symptoms:
  - {finding: stuck-replica, set: {pipeline: true}}
  - {finding: no-recovery, set: {pipeline: true}}
