"""The conformance node of the Python client. vectors.txt specifies its behavior."""

import labrys


class ConformanceNode(labrys.Node):
    def on_start(self):
        self.print(f"node {self.id} starts at {self.now}")
        self.report_voters(self.members, [])
        if self.id == 2:
            self.replace("text", self.settings["text"].encode())
            self.replace("data", self.files["data"])

    def on_message(self, sender, data):
        self.send(sender, data)

    def on_timer(self, timer):
        self.set_timer(timer, self.now)

    def on_synced(self, sync):
        self.sync(sync)

    def on_members(self, request, voters, learners):
        self.report_voters(voters, learners)
        self.ok(request)

    def on_transfer(self, request, target):
        self.redirect(request, target)

    def on_snapshot(self, request):
        self.ok(request)

    def on_campaign(self, request):
        self.fail(request, "campaign")

    def on_closed(self, connection, is_complete):
        self.via(connection)
        self.send(3 if is_complete else 2, b"")
        self.close(connection)

    def on_request(self, request, words):
        command = " ".join(words)
        if command == "texts":
            for text in ["", "two\nlines"]:
                self.ok(request, text)
                self.fail(request, text)
                self.unknown(request, text)
                self.print(text)
        elif command == "outputs":
            self.send(2, b"hi", "vote-request", term=3, index=4, log_term=2)
            self.send(2, b"", "append-request", term=3, index=-1)
            self.send(2, b"", "append-response", term=3, index=4, ok=True)
            self.set_timer(1, 0)
            self.cancel_timer(1)
            self.append("log", b"hi")
            self.delete("log")
            self.fsync()
            self.sync_file(1, "log")
            self.fsync_file("log")
        elif command == "crash":
            raise RuntimeError("on purpose")
        elif command == "abort":
            self.abort("on purpose")
        else:
            self.print(command)
            self.ok(request, command)

    def report_voters(self, *lists):
        self.emit("voters", *(",".join(map(str, nodes)) or "-" for nodes in lists))


labrys.serve(ConformanceNode, ["state", "members"])
