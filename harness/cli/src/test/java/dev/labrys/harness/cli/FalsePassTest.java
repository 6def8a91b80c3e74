package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Sabotaged systems that must not pass.
@Tag("night-clusters")
@Timeout(300)
final class FalsePassTest {
  private static final String FILE = "mystore/mystore.yaml";

  @TempDir private Path folder;

  /// Creates the starter system, whose nodes never talk to each other.
  @BeforeEach
  void create() {
    CommandLineResult result =
        CommandLineResult.in(folder, "systems", "new", "mystore", "--language", "python");
    assertThat(result.exitCode()).as(result.err()).isZero();
  }

  private CommandLineResult run(String schedule) throws IOException {
    Files.writeString(folder.resolve("faults"), schedule);
    String command = "run %s --faults ./faults --nodes 2 --workload register --time 4s --rate 100";
    return CommandLineResult.in(folder, command.formatted(FILE).split(" ", -1));
  }

  @Test
  void partitionWithoutPeerTrafficDoesNotPass() throws IOException {
    CommandLineResult result = run("200ms..1500ms isolate:target=n1\n");

    assertThat(result.out()).as(result.err()).doesNotStartWith("VALID");
    assertThat(result.out()).containsPattern("inconclusive +faults +n1 kept committing");
  }

  /// The nodes gossip through their links, but writes don't need them.
  @Test
  void partitionOfLinksThatWritesBypassDoesNotPass() throws IOException {
    String gossip =
        """
        import re, socket, time
        def addresses(name):
            return [(host, int(port)) for host, port in re.findall(r"([\\d.]+):(\\d+)", os.environ[name])]
        def gossip():
            listener = socket.create_server(addresses("PEER")[0], backlog=1000)
            while True:
                time.sleep(0.1)
                for address in addresses("OTHERS"):
                    with socket.socket() as connection:
                        if connection.connect_ex(address) == 0:
                            connection.send(b"hello")
        threading.Thread(target=gossip, daemon=True).start()
        """;
    edit("mystore/node.py", "values = {}\n", "values = {}\n" + gossip);
    edit(FILE, "status: false", "environment: {PEER: '{peer}', OTHERS: '{others}'}");
    Files.writeString(folder.resolve("faults"), "1s..2s isolate:target=n3\n");
    String command = "run %s --faults ./faults --nodes 3 --workload register --time 4s --rate 100";

    CommandLineResult result = CommandLineResult.in(folder, command.formatted(FILE).split(" ", -1));

    assertThat(result.out()).as(result.err()).startsWith("INCONCLUSIVE");
    assertThat(result.out()).contains("a write succeeded while all links");
  }

  @Test
  void transferThatIsAlwaysRefusedDoesNotPass() throws IOException {
    String status =
        """
        if request == "status":
            return "ok leader 1 0" if node == "n1" else "ok follower 1 0"
        """;
    edit("mystore/node.py", "    if node != ", status.indent(4) + "    if node != ");
    edit(FILE, "status: false", "status: true\nadmin: [transfer]");
    Files.writeString(
        folder.resolve("faults"), "plan: [{at: 1s, fault: 'transfer:target=one'}]\nend: {at: 2s}");
    String command = "run %s --faults ./faults --nodes 3 --workload register --recovery 3s";

    CommandLineResult result = CommandLineResult.in(folder, command.formatted(FILE).split(" ", -1));

    assertThat(result.out()).as(result.err()).contains("every leadership transfer failed");
  }

  /// The gateway is a store of its own, and never asks a node.
  @Test
  void gatewayThatAnswersByItselfDoesNotPass() throws IOException {
    edit(
        FILE,
        "status: false",
        "gateway: python3 {here}/node.py n1 {listen-host} {listen-port} {here}/log lost");
    String command = "run %s --faults none --nodes 1 --workload register --time 2s --rate 100";

    CommandLineResult result = CommandLineResult.in(folder, command.formatted(FILE).split(" ", -1));

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(4);
    assertThat(result.out()).contains("a write succeeded while all nodes were paused");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"time.sleep(0.3 * (line == b'status\\n'))", "self.connection.settimeout(0.05)"})
  void serverWithASlowStatusOrShortIdleConnectionsPasses(String quirk) throws IOException {
    edit("mystore/node.py", "import sys\n", "import sys\nimport time\n");
    edit(
        "mystore/node.py",
        "    if node != ",
        "    if request == 'status':\n        return 'ok leader 1 0'\n    if node != ");
    edit(
        "mystore/node.py",
        "            with lock:",
        "            " + quirk + "\n            with lock:");
    edit(FILE, "status: false", "status: true");
    String command =
        "run %s --faults kill:target=leader,duration=500ms --nodes 1 --workload register --time 8s"
            + " --rate 200 --clients 2";

    CommandLineResult result = CommandLineResult.in(folder, command.formatted(FILE).split(" ", -1));

    assertThat(result.out())
        .as(result.err())
        .doesNotContain("never answered", "there is no leader");
    assertThat(result.exitCode()).as(result.out()).isZero();
  }

  private void edit(String file, String text, String replacement) throws IOException {
    Path path = folder.resolve(file);
    assertThat(path).content().contains(text);
    Files.writeString(path, Files.readString(path).replace(text, replacement));
  }

  @Test
  void cachingGatewayDoesNotPassKillOfAllNodes() throws IOException {
    // Each gateway is a separate store, and only one of them serves requests.
    Files.writeString(
        folder.resolve("mystore/gateway.sh"),
        """
        id=n2
        mkdir "$1/first" 2>/dev/null && id=n1
        exec python3 "$1/node.py" $id "$2" "$3" "$1/cache" kept
        """);
    Files.writeString(
        folder.resolve(FILE),
        "gateway: sh {here}/gateway.sh {here} {listen-host} {listen-port}\n",
        StandardOpenOption.APPEND);

    CommandLineResult result = run("100ms..2s kill:target=all\n");

    assertThat(result.out()).as(result.err()).startsWith("INCONCLUSIVE");
    assertThat(result.out()).contains("acknowledged while all nodes were down");
  }

  /// The first run needs about five bounds, while shorter ones finish beside it.
  @Test
  void huntDoesNotPassWithoutItsRunThatTakesAMinorityAway() {
    String command =
        "hunt --deploy processes --nodes 3 --scenario availability,isolated-leader --recovery 20s"
            + " --time 80s --parallel 2 --seed 1";

    CommandLineResult result = CommandLineResult.in(folder, command.split(" ", -1));

    assertThat(result.out()).as(result.err()).contains("INCONCLUSIVE", "no minority was away");
  }

  @Test
  void malformedReplyDoesNotHideLostData() throws IOException {
    edit(
        "mystore/node.py",
        "        return \"ok\"\n",
        "        return \"error busy\" if arguments[0].endswith(\"2\") else \"ok\"\n");
    Files.writeString(folder.resolve("faults"), "1s..1500ms kill:target=n1\n");
    String command =
        "run %s --faults ./faults --nodes 3 --workload register:keys=50,skew=0 --time 4s --rate 100"
            + " --seed 1 --set data-after-a-crash=lost";

    CommandLineResult result = CommandLineResult.in(folder, command.formatted(FILE).split(" ", -1));

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(1);
    assertThat(result.out()).contains("error busy");
  }

  /// The gateway forwards every request, but has values, current or not, for keys that the node has
  /// lost.
  @ParameterizedTest
  @ValueSource(strings = {"cache[request] = reply", "cache[request] = b'ok 999999\\n'"})
  void cachingGatewayFailsSystemsCheck(String remember) throws IOException {
    Files.writeString(
        folder.resolve("mystore/gateway.py"),
        """
        import socket, socketserver, sys
        cache = {}
        class Connection(socketserver.StreamRequestHandler):
            def handle(self):
                for request in self.rfile:
                    with socket.create_connection(tuple(sys.argv[2:])) as node:
                        node.sendall(request)
                        reply = node.makefile("rb").readline()
                    if reply.strip() != b"ok -":
                        %s
                    else:
                        reply = cache.get(request, reply)
                    self.wfile.write(reply)
        socketserver.ThreadingTCPServer(("127.0.0.1", int(sys.argv[1])), Connection).serve_forever()
        """
            .formatted(remember));
    Files.writeString(
        folder.resolve(FILE),
        Files.readString(folder.resolve(FILE)).replace("500ms", "100ms")
            + "gateway: python3 {here}/gateway.py {listen-port} {node-host} {node-port}\n");

    CommandLineResult result = CommandLineResult.in(folder, "systems", "check", FILE);

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(1);
    assertThat(result.out()).contains("FAIL  the files of all nodes were deleted, but read of key");
  }

  @Test
  void followerWithoutDataDoesNotPass() throws IOException {
    String requests =
        """
        if request == "local-get":
            return "ok " + values.get(key, "-")
        if request == "hash":
            return f"ok end {len(values)}"
        """;
    edit("mystore/node.py", "    if node != ", requests.indent(4) + "    if node != ");
    Files.writeString(
        folder.resolve(FILE), "admin: [local-get, hash]\n", StandardOpenOption.APPEND);
    String command =
        "run %s --faults none --nodes 2 --workload register --time 2s --rate 50 --recovery 1s";

    CommandLineResult result = CommandLineResult.in(folder, command.formatted(FILE).split(" ", -1));

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(1);
    assertThat(result.out())
        .contains("the hash of n1 differs from that of n2", "read locally and compared by hash")
        .contains("The final audit has shown this.");
  }
}
