"""An example node that serves get, put and cas requests, one per line.

This is not a Raft yet: the first node stores all data, and the others reject every request. To
test your implementation, make put and cas append a command to its log and respond once the
command is applied. If the leader is deposed before that, respond with "unknown", never "fail". A
get must be linearizable.
"""

import os
import socketserver
import sys
import threading

node, host, port, path, after_crash = sys.argv[1:]
values = {}
lock = threading.Lock()

if after_crash == "kept" and os.path.exists(path):
    length = 0
    with open(path) as log:
        for line in log:
            if line.endswith("\n"):
                key, value = line.split()
                values[key] = value
                length += len(line)
    os.truncate(path, length)  # A crash may have left a partial last line.

log = open(path, "a")


def put(key, value):
    log.write(f"{key} {value}\n")
    log.flush()
    os.fsync(log.fileno())
    values[key] = value


def reply(request, key="", *arguments):
    if node != "n1":
        return "fail not-leader"
    if request == "get":
        return "ok " + values.get(key, "-")
    if request == "put":
        put(key, arguments[0])
        return "ok"
    if request == "cas":
        if values.get(key, "-") != arguments[0]:
            return "ok false"
        put(key, arguments[1])
        return "ok true"
    return "fail unknown-request"


class Connection(socketserver.StreamRequestHandler):
    def handle(self):
        for line in self.rfile:
            with lock:
                answer = reply(*line.decode().split())
            self.wfile.write((answer + "\n").encode())


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True


Server((host, int(port)), Connection).serve_forever()
