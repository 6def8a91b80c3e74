"""The gateway of one member of a clustered OVSDB (RFC 7047)."""

import contextlib
import json
import socket
import sys

from lines import serve

port, node_host, node_port, reads = sys.argv[1:]


def transact(*operations):
    with socket.create_connection((node_host, int(node_port)), timeout=5) as connection:
        params = ["kv", *[{"table": "kv", **operation} for operation in operations]]
        connection.sendall(json.dumps({"id": 1, "method": "transact", "params": params}).encode())
        text = b""
        while chunk := connection.recv(1 << 20):
            text += chunk
            with contextlib.suppress(ValueError):
                return json.loads(text)["result"]
    raise EOFError


def on_row(key, operation, where=()):
    """Also changes the key's row, which sends even a read through the log. The first use of a key creates its row."""
    row = [["k", "==", key]]
    touch = {"op": "mutate", "where": row, "mutations": [["n", "+=", 1]]}
    while True:
        touched, result, *errors = transact(touch, {**operation, "where": [*row, *where]})
        if errors or "error" in result:
            raise OSError(errors or result)
        if touched["count"] == 1:
            return result
        transact({"op": "insert", "row": {"k": key, "v": "-"}})


class Handler:
    def get(self, key):
        select = {"op": "select", "where": [["k", "==", key]], "columns": ["v"]}
        rows = (on_row(key, select) if reads == "log" else transact(select)[0])["rows"]
        return rows[0]["v"] if rows else "-"

    def put(self, key, value):
        on_row(key, {"op": "update", "row": {"v": value}})

    def cas(self, key, old, new):
        return on_row(key, {"op": "update", "row": {"v": new}}, [["v", "==", old]])["count"] == 1


serve(port, Handler)
