"""A store of one node with a file for each key. Usage: file-store.py PORT BEHAVIOR"""

import ctypes
import mmap
import os
import signal
import socketserver
import sys
import threading
import time

PORT, BEHAVIOR = int(sys.argv[1]), sys.argv[2]
LOCK = threading.Lock()


def store(name, text):
    with open("new", "w+") as file:
        file.write(text)
        file.flush()
        if BEHAVIOR == "msync":
            mmap.mmap(file.fileno(), 0).flush()
        elif BEHAVIOR == "msync-of-id" and name != "id":
            with open("id", "r+") as other:
                mmap.mmap(other.fileno(), 0).flush()
        else:
            os.fsync(file.fileno())
    os.rename("new", name)
    directory = os.open(".", os.O_RDONLY)
    os.fsync(directory)
    os.close(directory)


def load(name):
    with open(name) as file:
        return file.read()


def tick():
    while True:
        start = time.monotonic()
        time.sleep(0.1)
        if time.monotonic() - start > 1:
            print(f"overslept: {time.monotonic() - start:.1f} s", flush=True)


def answer(verb, key="", value=""):
    name = key.encode().hex()
    if verb == "get":
        return "ok " + (os.path.exists(name) and load(name) or "-")
    if verb != "put":
        return "fail unsupported"
    if BEHAVIOR == "unknown-call":
        ctypes.CDLL(None).inotify_init1(0)
    if BEHAVIOR == "refused-call" and ctypes.CDLL(None).memfd_create(b"value", 0) < 0:
        os._exit(1)
    if BEHAVIOR == "crash-handler":
        ctypes.string_at(8)
    while BEHAVIOR == "spin":
        pass
    if BEHAVIOR == "system-file" and not os.path.exists("/sys/block/sda/size"):
        os._exit(1)
    store(name, value)
    return "ok"


class Handler(socketserver.StreamRequestHandler):
    def handle(self):
        for line in self.rfile:
            with LOCK:
                reply = answer(*line.decode().split())
            self.wfile.write(reply.encode() + b"\n")


# This precedes all requests, because libffi reads /proc when it creates a callback.
HANDLER = ctypes.CFUNCTYPE(None)(lambda: os._exit(1 + os.path.exists("/proc/self/smaps")))
ctypes.CDLL(None).signal(signal.SIGSEGV, HANDLER)
if BEHAVIOR == "abort-at-shutdown":
    signal.signal(signal.SIGTERM, lambda *_: os.abort())
if BEHAVIOR == "error-at-shutdown":
    signal.signal(signal.SIGTERM, lambda *_: os._exit(1))
if BEHAVIOR == "slow-restart" and os.path.exists("id"):
    time.sleep(3)
if not os.path.exists("id"):
    if BEHAVIOR == "in-place":
        open("id", "w").close()
    store("id", os.urandom(4).hex())
assert load("id"), "the ID is empty"
threading.Thread(target=tick).start()
socketserver.ThreadingTCPServer(("127.0.0.1", PORT), Handler).serve_forever(None)
