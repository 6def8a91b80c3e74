"""Connects a node to the Labrys simulator.

Subclass Node, and pass the class to serve(). A node must be deterministic: use self.now and
self.random instead of the modules time and random, and don't use threads, sockets or real files.
"""

import base64
import faulthandler
import hashlib
import os
import pdb
import random
import signal
import socket
import sys
import traceback
from urllib.parse import unquote

__all__ = ["MILLISECOND", "Node", "serve", "stable_hash"]

MILLISECOND = 1_000_000


class Node:
    """One node, from a start to the next crash. Only its files survive a restart.

    These attributes are set before on_start() is called:
      id        the number of this node, from 1
      members   the numbers of the initial voters
      settings  the settings of the system file, as strings
      files     the contents of the disk at the start, as bytes by file name
      random    a seeded random.Random
      now       the monotonic clock, in nanoseconds
    """

    # Inputs. Override the ones that you need. An exception is reported as a crash.

    def on_start(self):
        pass

    def on_message(self, sender, data):
        """Messages may be lost, late, duplicated or reordered."""

    def on_timer(self, timer):
        pass

    def on_synced(self, sync):
        pass

    def on_request(self, request, words):
        """words is ["get", KEY], ["put", KEY, VALUE] or ["cas", KEY, OLD, NEW]. "-" means absent."""

    def on_members(self, request, voters, learners):
        """Requires the feature "members". There are learners only with the feature "learners"."""

    def on_transfer(self, request, target):
        """Requires the feature "transfer"."""

    def on_snapshot(self, request):
        """Requires the feature "snapshot"."""

    def on_campaign(self, request):
        """Requires the feature "campaign"."""

    def on_closed(self, connection, is_complete):
        """A connection has ended: after close() if it is complete, or else refused or broken."""

    # Outputs. They are performed in order, and the node may crash between any two.

    def send(self, to, data, kind=None, term=0, index=0, log_term=0, ok=False):
        """The optional arguments summarize the message for the feature "messages"."""
        summary = (kind, term, index, log_term, int(ok)) if kind else ()
        self.emit("send", to, _encode(data), *summary)

    def via(self, connection):
        """Puts the next message on a connection, whose messages arrive in order and at most once.

        After one is lost, no other arrives, and on_closed() is called.
        """
        self.emit("via", connection)

    def close(self, connection):
        """Asks for a call of on_closed() when all messages of a connection have arrived."""
        self.emit("close", connection)

    def ok(self, request, value=""):
        self.emit("ok", request, value)

    def fail(self, request, reason):
        """Use this only if the request has not taken effect and never will."""
        self.emit("fail", request, reason)

    def redirect(self, request, leader):
        """Like fail(), because this node is not the leader. leader is 0 if it is unknown."""
        self.emit("redirect", request, leader)

    def unknown(self, request, reason):
        self.emit("unknown", request, reason)

    def set_timer(self, timer, delay_nanos):
        self.emit("timer", timer, int(delay_nanos))

    def cancel_timer(self, timer):
        self.emit("cancel", timer)

    def append(self, file, data):
        """Until it is synced, a power loss may keep any prefix of the data."""
        self.emit("append", file, _encode(data))

    def replace(self, file, data):
        """Replaces a file atomically. This too must be synced."""
        self.emit("replace", file, _encode(data))

    def delete(self, file):
        self.emit("delete", file)

    def sync(self, sync):
        """Starts to sync all earlier writes. on_synced() is called when they are durable."""
        self.emit("sync", sync)

    def fsync(self):
        """Delays all later outputs and inputs until the earlier writes are durable."""
        self.emit("fsync")

    def sync_file(self, sync, file):
        """Like sync(), but covers only one file, as on a real disk."""
        self.emit("sync", sync, file)

    def fsync_file(self, file):
        """Like fsync(), but covers only one file."""
        self.emit("fsync", file)

    def print(self, text):
        """Adds a line to the trace."""
        self.emit("print", text)

    def abort(self, reason):
        """Ends the run without a verdict, for an error of the adapter. This method returns."""
        self.emit("abort", reason)

    def emit(self, *words):
        """Sends any line of the protocol, such as the event emit("apply", index, hash)."""
        _outputs.append(" ".join(str(word) for word in words if word != "").replace("\n", " "))


def stable_hash(data):
    """Returns a 64-bit hash of bytes. Unlike hash(), it is the same in every process."""
    return int.from_bytes(hashlib.blake2b(data, digest_size=8).digest(), "big")


def serve(node_class, features=()):
    """Hosts all nodes until the simulator disconnects."""
    if "LABRYS_INPUT" not in os.environ:
        raise SystemExit("LABRYS_INPUT is not set: name this program under 'simulate' in a system file")
    faulthandler.register(signal.SIGQUIT, all_threads=False)
    nodes = {}
    inputs = open(os.environ["LABRYS_INPUT"], encoding="utf-8", newline="\n")
    with inputs, open(os.environ["LABRYS_OUTPUT"], "w", encoding="utf-8") as outputs:
        print("labrys 1", *features, file=outputs, flush=True)
        for line in inputs:
            number, now, kind, *words = line[:-1].split(" ")
            if number == "debug":
                _await_debugger(outputs)
                continue
            try:
                if kind == "start":
                    nodes[number] = node_class()
                    nodes[number].id = int(number)
                if kind == "stop":
                    nodes.pop(number, None)
                else:
                    nodes[number].now = int(now)
                    _dispatch(nodes[number], kind, words)
            except Exception as error:
                frames = traceback.extract_tb(error.__traceback__)[:-4:-1]
                places = "".join(f"\tat {f.name}({os.path.basename(f.filename)}:{f.lineno})" for f in frames)
                _outputs.append(f"crash {error!r}{places}".replace("\n", " "))
            sys.stdout.flush()
            print(*_outputs, "done", sep="\n", file=outputs, flush=True)
            _outputs.clear()


_outputs = []


def _await_debugger(outputs):
    """Serves pdb on a socket, because standard input and output are not the user's."""
    with socket.create_server(("127.0.0.1", int(os.environ["LABRYS_DEBUG_PORT"]))) as server:
        print("pdb", os.getpid(), file=outputs, flush=True)
        client = server.accept()[0]
    pdb.Pdb(stdin=client.makefile("r"), stdout=client.makefile("w")).set_trace()


def _dispatch(node, kind, words):
    number = int(words[0])
    if kind == "message":
        node.on_message(number, _decode(words[1]))
    elif kind == "timer":
        node.on_timer(number)
    elif kind == "request":
        node.on_request(number, words[1:])
    elif kind == "synced":
        node.on_synced(number)
    elif kind == "members":
        node.on_members(number, _numbers(words[1]), _numbers(words[2]) if words[2:] else [])
    elif kind == "transfer":
        node.on_transfer(number, int(words[1]))
    elif kind == "snapshot":
        node.on_snapshot(number)
    elif kind == "campaign":
        node.on_campaign(number)
    elif kind == "closed":
        node.on_closed(number, words[1] != "0")
    elif kind == "start":
        pairs = [word.split("=", 1) for word in words[2:]]
        node.random = random.Random(number)
        node.members = _numbers(words[1])
        node.settings = {key: unquote(value) for key, value in pairs if key[0] != "@"}
        node.files = {key[1:]: _decode(value) for key, value in pairs if key[0] == "@"}
        node.on_start()


def _encode(data):
    return base64.b64encode(data).decode() or "-"


def _decode(word):
    return b"" if word == "-" else base64.b64decode(word)


def _numbers(word):
    return [] if word == "-" else [int(number) for number in word.split(",")]
