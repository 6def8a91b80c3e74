"""A single node with transactions and leases, but no get, put or cas. It loses the keys of leases."""

import asyncio
import collections
import json
import sys

host, port, replies = sys.argv[1:]
lists = collections.defaultdict(list)


def transact(steps):
    for step in steps:
        function, name, value = step
        if function == "append":
            lists[name].append(value)
        else:
            step[2] = list(lists[name])
    return steps if replies == "whole" else steps[1:]


HANDLERS = {
    "list-append.txn": transact,
    "lease.grant": lambda _: {"id": "x", "ttl": 600},
    "lease.attach": lambda _: True,
    "lease.renew": lambda _: 600,
    "lease.read": lambda _: [],
}


async def serve(reader, writer):
    async for line in reader:
        request, *arguments = line.decode().split(" ", 2)
        if request in HANDLERS:
            reply = "ok " + json.dumps(HANDLERS[request](json.loads(arguments[1])))
        else:
            reply = "fail unsupported"
        writer.write(f"{reply}\n".encode())
    writer.close()


async def main():
    server = await asyncio.start_server(serve, host, int(port))
    await server.serve_forever()


asyncio.run(main())
