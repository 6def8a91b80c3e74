"""Runs a Maelstrom node, and acts as its network and its clients.

Messages between nodes are lines on TCP connections, one connection per direction. As in Maelstrom,
undeliverable messages are dropped, and no message is sent twice.
"""

import asyncio
import contextlib
import itertools
import json
import re
import shlex
import sys
import time

MAX_BYTES = 1 << 26  # limits a line, and the output buffered for a node
REQUEST_TIMEOUT = 60  # seconds; Labrys clients time out earlier
RECONNECT_DELAY = 0.1  # seconds

# Maps line protocol requests to lin-kv message types and their fields.
REQUESTS = {"get": ["read"], "put": ["write", "value"], "cas": ["cas", "from", "to"]}

# Error codes that guarantee that a request had no effect.
UNAVAILABLE, NO_KEY, KEY_EXISTS, PRECONDITION_FAILED = 11, 20, 21, 22
DEFINITE = {1, 10, UNAVAILABLE, 12, 14, NO_KEY, KEY_EXISTS, PRECONDITION_FAILED, 30}

folder, command, node, own_peer, own_client, *others = sys.argv[1:]
addresses = dict(other.split("=") for other in others)
nodes = sorted([node, *addresses], key=lambda name: int(name[1:]))
streams = {}  # output streams to this node and to connected peers
replies = {}  # pending replies, by client
numbers = itertools.count(time.time_ns() // 1000)  # client IDs, unique across restarts


def route(line):
    """Routes a message to its destination: a node, or a client of any node."""
    message = json.loads(line)
    receiver = message["dest"]
    if receiver in replies and not replies[receiver].done():
        replies[receiver].set_result(message["body"])
        return
    if re.fullmatch(r"c\d{9,}", receiver):
        receiver = f"n{int(receiver[-2:])}"
        if receiver == node:
            return  # The client already has a reply, or has timed out.
    if receiver not in nodes:
        sys.exit(f"{node} sends a message to {receiver}, which does not exist: {line.decode()}")
    stream = streams.get(receiver)
    if stream and stream.transport.get_write_buffer_size() < MAX_BYTES:
        stream.write(line)


async def send_request(body):
    """Sends a request to this node and returns the reply body, which may come from any node."""
    client = f"c{next(numbers)}{node[1:]:0>2}"
    replies[client] = reply = asyncio.get_running_loop().create_future()
    message = {"src": client, "dest": node, "body": {**body, "msg_id": 1}}
    route(json.dumps(message).encode() + b"\n")
    try:
        return await asyncio.wait_for(reply, REQUEST_TIMEOUT)
    finally:
        del replies[client]


def key(text):
    """Maps a register key to an integer, because many nodes expect integer keys."""
    register = re.fullmatch(r"(cas-)?register/(\d{1,9})", text)
    return int(register[2]) + (10**9 if register[1] else 0) if register else text


def value(text):
    return int(text) if re.fullmatch(r"0|-?[1-9]\d{0,17}", text) else text


async def answer(request, name="", *values):
    """Returns the reply to a request of the line protocol."""
    if request not in REQUESTS:
        return "fail unknown-request"
    kind, *arguments = REQUESTS[request]
    body = {"type": kind, "key": key(name), **dict(zip(arguments, map(value, values)))}
    creates = body.get("from") == "-"
    if creates:
        body.update({"from": None, "create_if_not_exists": True})
    reply = await send_request(body)
    if reply["type"] != "error":
        read = reply.get("value")
        found = "-" if read is None else read if isinstance(read, str) else json.dumps(read)
        results = {"get": found, "put": "", "cas": "true", "status": reply.get("status")}
        return f"ok {results[request]}".strip()
    code = reply.get("code")
    if code == NO_KEY and request == "get":
        return "ok -"
    if code in (NO_KEY, KEY_EXISTS, PRECONDITION_FAILED) and request == "cas":
        return "fail it can't create keys" if creates and code == NO_KEY else "ok false"
    if code == UNAVAILABLE:
        return "fail not-leader"
    outcome = "fail" if code in DEFINITE else "unknown"
    return " ".join([outcome, str(code), *str(reply.get("text", "")).split()])


async def serve_client(reader, writer):
    with contextlib.suppress(OSError, asyncio.TimeoutError):
        async for line in reader:
            writer.write((await answer(*line.decode().split()) + "\n").encode())
    writer.close()


async def serve_node(reader, writer):
    with contextlib.suppress(OSError):
        async for line in reader:
            if line.endswith(b"\n"):
                route(line)
    writer.close()


async def connect(other):
    """Maintains a connection to another node."""
    while True:
        with contextlib.suppress(OSError):
            reader, streams[other] = await asyncio.open_connection(*addresses[other].split(":"))
            await reader.read()  # Returns only when the connection closes.
        if other in streams:
            streams.pop(other).close()
        await asyncio.sleep(RECONNECT_DELAY)


async def serve():
    """Initializes the node, connects it to the others, and then accepts clients."""
    initialized = await send_request({"type": "init", "node_id": node, "node_ids": nodes})
    if "status" in initialized:  # A Labrys extension: the node reports its role and term.
        REQUESTS["status"] = ["status"]
    for listen, handler in (own_peer, serve_node), (own_client, serve_client):
        await asyncio.start_server(handler, *listen.split(":"), limit=MAX_BYTES)
    await asyncio.gather(*map(connect, addresses))


async def receive(output):
    """Routes the node's messages. Any other output goes to the log."""
    async for line in output:
        try:
            route(line)
        except (KeyError, TypeError, ValueError):
            sys.stderr.write(line.decode(errors="replace"))


async def exit_with(process):
    code = await process.wait()
    sys.exit(code if code >= 0 else 128 - code)


async def main():
    process = await asyncio.create_subprocess_exec(
        *shlex.split(command),
        cwd=folder,
        stdin=asyncio.subprocess.PIPE,
        stdout=asyncio.subprocess.PIPE,
        limit=MAX_BYTES,
    )
    streams[node] = process.stdin
    await asyncio.gather(receive(process.stdout), serve(), exit_with(process))


asyncio.run(main())
