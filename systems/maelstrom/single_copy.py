"""A node for Maelstrom's lin-kv workload. The first node stores all data; others forward to it.

Its replies pass through the last node, because a test requires that writes depend on the links.

With the argument stale-reads, the others serve reads from copies that lack the latest write.
"""

import json
import sys

reads_are_stale = sys.argv[1:] == ["stale-reads"]
values = {}


def send(source, receiver, body):
    print(json.dumps({"src": source, "dest": receiver, "body": body}), flush=True)


def perform(request):
    """Returns the reply to a request, without the id."""
    key = str(request["key"])
    kind = request["type"]
    if kind == "read":
        return {"type": "read_ok", "value": values[key]} if key in values else error(20)
    if kind == "cas":
        if key not in values and not request.get("create_if_not_exists"):
            return error(20)
        if key in values and values[key] != request["from"]:
            return error(22)
    values[key] = request["to" if kind == "cas" else "value"]
    return {"type": kind + "_ok"}


def error(code):
    return {"type": "error", "code": code}


for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    if body["type"] == "init":
        node, nodes = body["node_id"], body["node_ids"]
        reply = {"type": "init_ok"}
    elif body["type"] == "copy":
        values = body["values"]
        continue
    elif body["type"] == "relay":
        send(node, body["client"], body["reply"])
        continue
    elif node == nodes[0] or (reads_are_stale and body["type"] == "read"):
        if reads_are_stale and body["type"] != "read":
            for other in nodes[1:]:
                send(node, other, {"type": "copy", "values": values})
        reply = perform(body)
    else:
        # Keep the client as the source, so that the first node replies to it directly.
        send(message["src"], nodes[0], body)
        continue
    reply["in_reply_to"] = body["msg_id"]
    if body["type"] != "init" and node == nodes[0] != nodes[-1]:
        send(node, nodes[-1], {"type": "relay", "client": message["src"], "reply": reply})
    else:
        send(node, message["src"], reply)
