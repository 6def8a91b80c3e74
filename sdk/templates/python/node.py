"""A small Raft without snapshots or membership changes. Replace it with your own.

The calls of emit() and the keyword arguments of send() are optional. They let Labrys check Raft's
invariants in addition to linearizability.
"""

import json

import labrys

ELECTION, HEARTBEAT = 0, 1
MAX_BATCH = 100


def encode(*values):
    return json.dumps(values).encode()


class Raft(labrys.Node):
    def on_start(self):
        self.term, self.vote = json.loads(self.files.get("vote", b"[0, 0]"))
        self.role, self.leader, self.commit = "follower", 0, 0
        self.peers = [member for member in self.members if member != self.id]
        self.log = [[0, None]]  # [term, command] by index
        self.store = {}
        self.waiting = {}  # (request, term) by index
        # A power loss may leave an incomplete last record.
        records, newline, _ = self.files.get("log", b"").rpartition(b"\n")
        for record in records.splitlines():
            index, entry = json.loads(record)
            self.log[index:] = [entry]
        self.replace("log", records + newline)
        self.fsync()
        for index in range(1, len(self.log)):
            self.emit("entry", index, self.log[index][0], self.hash(index))
        self.report()
        self.reset_election_timer()

    def hash(self, index):
        return labrys.stable_hash(encode(self.log[index]))

    def report(self):
        self.emit("state", self.term, self.vote, self.role, self.commit)

    def reset_election_timer(self):
        self.set_timer(ELECTION, self.random.uniform(100, 200) * labrys.MILLISECOND)

    def save(self, term, vote, role):
        self.term, self.vote, self.role, self.leader = term, vote, role, 0
        self.replace("vote", encode(term, vote))
        self.fsync()
        self.report()

    def write(self, index, entry):
        """Replaces the entries from index on. The caller syncs the log."""
        self.log[index:] = [entry]
        self.emit("entry", index, entry[0], self.hash(index))
        self.append("log", encode(index, entry) + b"\n")

    def call(self, to, kind, index=0, log_term=0, ok=False, payload=()):
        header = (kind, self.term, index, log_term, ok)
        self.send(to, encode(*header, *payload), *header)

    def on_timer(self, timer):
        if timer == ELECTION:
            self.reset_election_timer()
            if self.role != "leader":
                self.save(self.term + 1, self.id, "candidate")
                self.votes = set()
                for peer in self.peers:
                    self.call(peer, "vote-request", len(self.log) - 1, self.log[-1][0])
                self.count_vote(self.id)
        elif self.role == "leader":
            self.broadcast()

    def on_message(self, sender, data):
        kind, term, index, log_term, ok, *payload = json.loads(data)
        if term > self.term:
            self.save(term, 0, "follower")
        if kind == "vote-request":
            up_to_date = (log_term, index) >= (self.log[-1][0], len(self.log) - 1)
            granted = term == self.term and self.vote in (0, sender) and up_to_date
            if granted and self.vote == 0:
                self.save(term, sender, self.role)
                self.reset_election_timer()
            self.call(sender, "vote-response", ok=granted)
        elif kind == "append-request" and term < self.term:
            self.call(sender, "append-response", payload=[index + 1])
        elif kind == "append-request":
            self.on_append(sender, index, log_term, *payload)
        elif term < self.term:
            return
        elif kind == "vote-response" and self.role == "candidate" and ok:
            self.count_vote(sender)
        elif kind == "append-response" and self.role == "leader":
            self.on_append_response(sender, index, ok, *payload)

    def count_vote(self, voter):
        self.votes.add(voter)
        if 2 * len(self.votes) > len(self.members):
            self.role, self.leader = "leader", self.id
            self.report()
            self.next = {peer: len(self.log) for peer in self.peers}
            self.match = {peer: 0 for peer in self.peers}
            self.propose(None)

    def on_append(self, leader, previous, previous_term, entries, commit):
        self.role, self.leader = "follower", leader
        self.report()
        self.reset_election_timer()
        if previous >= len(self.log) or self.log[previous][0] != previous_term:
            retry = min(previous, len(self.log))
            while retry < len(self.log) and self.log[retry - 1][0] == self.log[retry][0]:
                retry -= 1  # Skip the conflicting term.
            self.call(leader, "append-response", payload=[retry])
            return
        changed = False
        for index, entry in enumerate(entries, previous + 1):
            if index == len(self.log) or self.log[index][0] != entry[0]:
                self.write(index, entry)
                changed = True
        if changed:
            self.fsync()
        self.commit_to(min(commit, previous + len(entries)))
        self.call(leader, "append-response", previous + len(entries), ok=True)

    def on_append_response(self, peer, index, ok, retry=0):
        if ok:
            self.match[peer] = max(self.match[peer], index)
            self.next[peer] = max(self.next[peer], index + 1)
            self.advance_commit()
        else:
            self.next[peer] = max(self.match[peer] + 1, min(self.next[peer], retry))
        if self.next[peer] < len(self.log):
            self.replicate(peer)

    def on_request(self, request, command):
        if command[0] == "get" and self.settings["reads"] == "local":
            self.ok(request, self.execute(command))  # A bug: this node may be out of date.
        elif self.role == "leader":
            self.waiting[len(self.log)] = (request, self.term)
            self.propose(command)
        else:
            self.redirect(request, self.leader)

    def propose(self, command):
        self.write(len(self.log), [self.term, command])
        self.fsync()
        self.advance_commit()
        self.broadcast()

    def broadcast(self):
        for peer in self.peers:
            self.replicate(peer)
        self.set_timer(HEARTBEAT, 40 * labrys.MILLISECOND)

    def replicate(self, peer):
        first = self.next[peer]
        entries = self.log[first : first + MAX_BATCH]
        self.next[peer] += len(entries)
        previous_term = self.log[first - 1][0]
        self.call(peer, "append-request", first - 1, previous_term, payload=[entries, self.commit])

    def advance_commit(self):
        stored = sorted([len(self.log) - 1, *self.match.values()])
        index = stored[(len(stored) - 1) // 2]
        if self.log[index][0] == self.term:
            self.commit_to(index)

    def commit_to(self, commit):
        applied, self.commit = self.commit, max(self.commit, commit)
        if self.commit > applied:
            self.report()
        for index in range(applied + 1, self.commit + 1):
            self.emit("apply", index, self.hash(index))
            term, command = self.log[index]
            result = command and self.execute(command)
            request, proposed_term = self.waiting.pop(index, (None, None))
            if proposed_term == term:
                self.ok(request, result)

    def execute(self, command):
        operation, key, *arguments = command
        value = self.store.get(key, "-")
        if operation == "get":
            return value
        if operation == "cas" and value != arguments[0]:
            return "false"
        self.store[key] = arguments[-1]
        return "true" if operation == "cas" else ""


if __name__ == "__main__":
    labrys.serve(Raft, ["state", "log", "apply", "messages"])
