name: server
start: python3 {here}/server.py {client-host} {client-port} {replies}
settings: {replies: whole}
election-timeout: 100ms
operations: [list-append, lease]
