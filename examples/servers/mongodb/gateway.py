"""A gateway to a MongoDB replica set. The driver finds the primary and retries writes, which is part of the test."""

import sys

from lines import serve
from pymongo import MongoClient

port, direct, reads, *cluster = sys.argv[1:]
kv = None


def update(key, value):
    """Returns the old value. The counter makes every update a write, even if the value stays the same."""
    before = kv.find_one_and_update({"_id": key}, [{"$set": {"v": value, "n": {"$add": [{"$ifNull": ["$n", 0]}, 1]}}}], upsert=True)
    return before["v"] if before else "-"


class Handler:
    def get(self, key):
        return (kv.find_one({"_id": key}, max_time_ms=2000) or {"v": "-"})["v"]

    def put(self, key, value):
        update(key, {"$literal": value})

    def cas(self, key, old, new):
        current = {"$ifNull": ["$v", "-"]}
        return update(key, {"$cond": [{"$eq": [current, {"$literal": old}]}, {"$literal": new}, current]}) == old

    def initiate(self, *members):
        """Forms the replica set, and connects a new driver, because an old one would not trust a new set."""
        global kv
        with MongoClient(direct, directConnection=True) as node:
            if "setName" not in node.admin.command("hello"):
                node.admin.command("replSetInitiate", {
                    "_id": "rs", "members": [{"_id": i, "host": host} for i, host in enumerate(members)],
                    "settings": {"electionTimeoutMillis": 2000, "heartbeatIntervalMillis": 500}})
        kv = MongoClient(f"mongodb://{','.join(cluster)}/?replicaSet=rs&w=majority&{reads}", serverSelectionTimeoutMS=2000,
                         connectTimeoutMS=1000, socketTimeoutMS=5000, heartbeatFrequencyMS=500).test.kv


serve(port, Handler)
