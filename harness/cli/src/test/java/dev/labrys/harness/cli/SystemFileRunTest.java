package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.machine.NodeConditionInjector;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `labrys run` with a system that a file describes.
@Tag("night-clusters")
@Timeout(300)
final class SystemFileRunTest {
  private static final String FILE = "mystore/mystore.yaml";

  @TempDir private Path folder;

  @BeforeEach
  void create() throws IOException {
    create("python");
    Files.writeString(
        folder.resolve("faults"), "500ms..1s kill:target=n1\n2s..3s kill:target=n1\n");
  }

  private void create(String language) {
    CommandLineResult result =
        CommandLineResult.in(folder, "systems", "new", "mystore", "--language", language);
    assertThat(result.exitCode()).as(result.err()).isZero();
  }

  private CommandLineResult run(String... more) {
    String[] defaults = {
      "run",
      FILE,
      "--faults",
      "./faults",
      "--nodes",
      "3",
      "--workload",
      "register",
      "--time",
      "6s",
      "--rate",
      "100"
    };
    return CommandLineResult.in(
        folder, Stream.concat(Stream.of(defaults), Stream.of(more)).toArray(String[]::new));
  }

  @Test
  void durableStoreIsValid() {
    CommandLineResult result = run();

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    assertThat(result.out())
        .startsWith("VALID  register on 3 nodes of mystore")
        .contains("the leaders are not known");
  }

  @Test
  void storeThatLosesDataIsInvalid() throws IOException {
    FileTrees.delete(folder.resolve("mystore"));
    create("java");
    Files.writeString(folder.resolve("faults"), repeatedly("kill:target=n1"));
    String command =
        "run %s --faults ./faults -n 3 -w register -r 100 -t 3m --fail-fast --set"
            + " data-after-a-crash=lost";
    CommandLineResult result = CommandLineResult.in(folder, command.formatted(FILE).split(" ", -1));

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(1);
    // Two thirds of the clients ask another node first, but only n1 serves them.
    assertThat(result.out()).contains("\nINVALID  ").doesNotContainPattern("(by|through) n[23]");
  }

  @Test
  void huntAuditsRunAfterItsFirstViolation() throws IOException {
    replace(
        "mystore/node.py",
        "    if node != \"n1\":\n",
        """
            if request == "get":
                return "ok -"
            if node != "n1":
        """);
    String command = "hunt %s -n 3 --runs 1 --seed 1 --scenario blackout";

    CommandLineResult result = CommandLineResult.in(folder, command.formatted(FILE).split(" ", -1));

    assertThat(result.exitCode()).as(result.toString()).isOne();
    // Only the final reads can tell a lost write from a stale read.
    assertThat(result.out()).containsIgnoringCase("lost write");
  }

  @Test
  void garbageInAnUnwrittenKeyIsAViolation() throws IOException {
    replace(
        "mystore/node.py",
        "    if node != \"n1\":\n",
        """
            if request == "get" and key not in values:
                return "ok CORRUPTED!"
            if node != "n1":
        """);
    String command = "run %s -n 1 -w kv -f none -t 2s -r 50 --recovery 1s --fail-fast";

    CommandLineResult result = CommandLineResult.in(folder, command.formatted(FILE).split(" ", -1));

    assertThat(result.exitCode()).as(result.toString()).isOne();
    assertThat(result.out()).contains("Corrupt value", "CORRUPTED!").doesNotContain("Lost write");
  }

  /// Replaces text in a file, which must contain it.
  private void replace(String file, String text, String replacement) throws IOException {
    Path path = folder.resolve(file);
    String before = Files.readString(path);
    assertThat(before).contains(text);
    Files.writeString(path, before.replace(text, replacement));
  }

  /// Makes n3 run a Python statement three seconds after the first client request.
  private void failN3With(String statement) throws IOException {
    replace(
        "mystore/node.py",
        "    if node != \"n1\":\n",
        """
            values["requests"] = values.get("requests", 0) + (request != "status")
            if node == "n3" and values["requests"] == 1:
                threading.Timer(3, lambda: %s).start()
            if node != "n1":
        """
            .formatted(statement));
  }

  @Test
  void powerLossDoesNotHideLoggedCrashes() throws IOException {
    Assumptions.assumeTrue(NodeConditionInjector.probe().has(Capability.LOSE_UNSYNCED_WRITES));
    replace(FILE, "status: false", "crash-messages: [FATAL]");
    failN3With("print('FATAL lost an entry', flush=True)");
    Files.writeString(folder.resolve("faults"), "500ms..1s power-loss:target=n1\n");

    assertThat(run().out())
        .contains("\nINVALID  ")
        .contains("n3 logged a crash: FATAL lost an entry");
  }

  @Test
  void damageDoesNotExcuseOtherNodes() throws IOException {
    replace(FILE, "status: false", "files: {log: '*'}");
    failN3With("os._exit(1)");
    Files.writeString(
        folder.resolve("faults"), "500ms..1s corrupt:target=n2,file=log,how=bit-flip\n");

    assertThat(run().out()).contains("\nINVALID  ").contains("n3 crashed with exit code 1");
  }

  @Test
  void detectsDivergentHashesWithoutClients() throws IOException {
    replace(FILE, "status: false", "status: true");
    replace(
        "mystore/node.py",
        "    if node != \"n1\":\n",
        """
            if request == "status":
                role = "leader" if node == "n1" else "follower"
                return f"ok {role} 1 applied=7 hash={node == 'n3'}"
            if node != "n1":
        """);

    CommandLineResult result = run();

    assertThat(result.out())
        .as(result.err())
        .contains("\nINVALID  ")
        .containsPattern("the state machines of n. and n. differ after entry 7");
  }

  @Test
  void writeThatIsNotYetVisibleIsNotLost() throws IOException {
    replace(FILE, "status: false", "level: serializable");
    delayVisibility();

    CommandLineResult result = run();

    assertThat(result.out()).as(result.err()).startsWith("VALID");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void staleReadsOfALinearizableStoreAreNotCalledLostWrites(boolean failsFast) throws IOException {
    delayVisibility();

    CommandLineResult result = failsFast ? run("--fail-fast") : run();

    assertThat(result.exitCode()).as("%s", result).isOne();
    assertThat(result.out()).doesNotContainIgnoringCase("lost write");
  }

  /// Makes each write invisible for two seconds.
  private void delayVisibility() throws IOException {
    replace("mystore/node.py", "values = {}\n", "import time\nvalues = {}\nreplaced = []\n");
    replace(
        "mystore/node.py",
        "    if request == \"get\":\n",
        """
            if request == "put":
                replaced.append((time.monotonic(), key, values.get(key, "-")))
            if request == "get":
                for when, other, old in replaced:
                    if other == key and when > time.monotonic() - 2:
                        return "ok " + old
        """);
  }

  @ParameterizedTest
  @CsvSource({
    "n2, INCONCLUSIVE, no node of the role store has reported a group",
    "n1, VALID, 'do not cover [n3], which never reported one'"
  })
  void nodesThatReportNoGroupAreNamed(String reporter, String verdict, String text)
      throws IOException {
    replace(
        FILE,
        "status: false",
        "group-status: true\nroles: {store: {nodes: [n1, n3]}, placer: {nodes: [n2]}}");
    replace(
        "mystore/node.py",
        "    if node != \"n1\":\n",
        """
            if request == "groups":
                return f"ok of-{node} leader 1" if node in ("n2", "%s") else "fail busy"
            if node != "n1":
        """
            .formatted(reporter));

    CommandLineResult result =
        CommandLineResult.in(folder, "run", FILE, "-f", "none", "-w", "register", "-t", "3s");

    assertThat(result.out().replaceAll("\\s+", " "))
        .as(result.err())
        .contains(verdict + " register on", text);
  }

  @Test
  void statusThatIsNeverReadIsReported() throws IOException {
    replace(FILE, "status: false", "status: true");
    replace(
        "mystore/node.py",
        "    if node != \"n1\":\n",
        """
            if request == "status":
                return {"n1": "ok leader 1", "n2": "fail busy", "n3": "follower 1"}[node]
            if node != "n1":
        """);

    CommandLineResult result = run();

    assertThat(result.out().replaceAll("\\s+", " "))
        .as(result.err())
        .startsWith("INCONCLUSIVE")
        .contains("n3 answered 'follower 1' to 'status', not ok, fail or unknown")
        .contains("no status checks were made for [n2, n3]");
  }

  @Test
  void reportsChecksThatNodeDoesNotSupport() throws IOException {
    replace(FILE, "status: false", "status: true\nadmin: [snapshot]\nenvironment: {E: '{events}'}");
    replace(
        "mystore/node.py",
        "    if node != \"n1\":\n",
        """
            if request == "status":
                return "ok follower 1 aplied=7 hash=9f"
            if request == "snapshot":
                return "fail unsupported"
            if node != "n1":
        """);
    Files.writeString(folder.resolve("faults"), "500ms..1s snapshot:target=all\n");

    CommandLineResult result = run();

    assertThat(result.exitCode()).as(result.out() + result.err()).isNotZero();
    assertThat(result.out().replaceAll("\\s+", " "))
        .contains("never injected: snapshot", "were not tested: events, status")
        .contains("n1 answered 'ok follower 1 aplied=7 hash=9f' to 'status'")
        .contains("no invariants were checked for [n1, n2, n3]");
  }

  /// The broken store persists a write when its only client sends the next request, so the node
  /// must crash before the reply is delivered. The crashes repeat until a read observes the loss.
  @Test
  void crashAfterReplyExposesLatePersist() throws IOException {
    String crash = "crash:target=n1,after=reply";
    CommandLineResult correct = runOneClient("0s..2s " + crash, "6s");
    replace("mystore/node.py", "    log.flush()\n", "");
    replace(
        "mystore/node.py", "    if node != \"n1\":\n", "    log.flush()\n    if node != \"n1\":\n");
    CommandLineResult broken = runOneClient(repeatedly(crash), "3m");

    assertThat(correct.out()).as(correct.err()).startsWith("VALID");
    assertThat(broken.out())
        .as(broken.err())
        .contains("\nINVALID  ")
        .containsPattern("invalid +linearizable");
  }

  private static String repeatedly(String fault) {
    return "plan: [{when: operations=20, fault: '%s', for: 500ms, repeat: 200}]".formatted(fault);
  }

  private CommandLineResult runOneClient(String plan, String time) throws IOException {
    Files.writeString(folder.resolve("faults"), plan);
    String command = "run %s --faults ./faults -n 1 -c 1 -w register -r 100 --fail-fast --time %s";
    return CommandLineResult.in(folder, command.formatted(FILE, time).split(" ", -1));
  }

  /// The store blocks the signal that ends a pause, so the signal stays pending.
  @Test
  @EnabledOnOs(OS.LINUX)
  void storeThatHangsAfterStallIsInvalid() throws IOException {
    replace(FILE, "start: ", "start: env --block-signal=CONT ");
    assertThat(CommandLineResult.in(folder, "repro", "sleep-stall", FILE).err())
        .contains("does not declare 'status: true'");
    replace(FILE, "status: false", "status: true");
    replace(
        "mystore/node.py",
        "def reply(request, key=\"\", *arguments):\n",
        """
        def reply(request, key="", *arguments):
            pending = open("/proc/self/status").read().split("ShdPnd:")[1].split()[0]
            if int(pending, 16) >> 17 & 1:
                threading.Event().wait()
            if request == "status":
                return "ok leader 1 0" if node == "n1" else "ok follower 1 0"
        """);

    CommandLineResult result = CommandLineResult.in(folder, "repro", "sleep-stall", FILE);

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(1);
    assertThat(result.out()).contains("The leader stalls for ", "\nINVALID  no recovery");
  }

  @Test
  void malformedReplyIsReportedWithTheNode() throws IOException {
    replace(
        "mystore/node.py",
        "        return \"ok\"\n",
        "        return \"what?\" if arguments[0].endswith(\"7\") else \"ok\"\n");

    CommandLineResult result =
        CommandLineResult.in(
            folder,
            ("run mystore/mystore.yaml --nodes 3 --workload register --rate 100"
                    + " --faults none --time 2s")
                .split(" ", -1));

    assertThat(result.out())
        .as(result.err())
        .startsWith("INCONCLUSIVE")
        .contains(" answered 'what?' to", "not ok, fail or");
  }

  @Test
  void loggedCrashIsInvalidEvenInFloodedLog() throws IOException {
    replace(
        FILE,
        "name: mystore\n",
        "name: mystore\nversion: echo 4.7\ncrash-messages: [lost my data]\n");
    replace(
        "mystore/node.py",
        "values = {}\n",
        """
        values = {}
        flood = ("x" * 99_999 + "\\n") * 170
        print(flood + "I lost my data\\n" + flood, flush=True)
        """);

    CommandLineResult result =
        CommandLineResult.in(
            folder,
            ("run mystore/mystore.yaml --nodes 3 --rate 100 --time 1s"
                    + " --faults pause:target=n2,interval=0.2elections,duration=0.5elections")
                .split(" ", -1));

    assertThat(result.out())
        .as(result.err())
        .contains("\nINVALID  ")
        .contains(
            "n1 logged a crash: I lost my data", "mystore 4.7", "the log of n1 exceeded 32 MiB");
  }

  @Test
  void reportsLineOfInvalidFile() throws IOException {
    Files.writeString(folder.resolve(FILE), "name: a\nstart: b {c}\nelection-timeout: 1s");

    CommandLineResult result = run();

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("mystore.yaml: line 2: unknown placeholder {c}");
  }

  @Test
  void showsLastOutputOfFailedCommand() throws IOException {
    Files.writeString(
        folder.resolve(FILE),
        "name: a\nstart: [sh, -c, 'echo I have no disk; exit 3']\nelection-timeout: 1s");

    CommandLineResult result = run();

    assertThat(result.exitCode()).isEqualTo(69);
    assertThat(result.err()).contains("I have no disk", "exited with code 3");
  }

  @Test
  void newSystemPassesSystemsCheck() {
    CommandLineResult result = CommandLineResult.in(folder, "systems", "check", FILE);

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    assertThat(result.out())
        .contains(
            "ok    no acknowledged write was lost", "the data is gone", "WARN  no node reports");
    assertThat(result.err()).contains("starting 3 nodes", "reading the data back");
    assertThat(folder.resolve("runs")).isEmptyDirectory();
  }

  /// The nodes greet each other through the proxies, but writes don't depend on those links.
  @Test
  void detectsWritesThatBypassTheLinks() throws IOException {
    replace(
        FILE,
        "status: false",
        "environment: {PEER: '{peer}', OTHERS: '{others}'}\nmember-format: '{dial}'");
    replace(
        "mystore/node.py",
        "values = {}\n",
        """
        values = {}
        import contextlib, re, socket, time
        def addresses(name):
            return [(h, int(p)) for h, p in re.findall("([0-9.]+):([0-9]+)", os.environ[name])]
        listener = socket.create_server(addresses("PEER")[0])
        def greet():
            while True:
                for other in addresses("OTHERS"):
                    with contextlib.suppress(OSError), socket.create_connection(other) as link:
                        link.sendall(b"hello")
                time.sleep(0.5)
        threading.Thread(target=greet, daemon=True).start()
        if node == "n1":
            while not listener.accept()[0].recv(5):
                pass
        """);

    CommandLineResult result = CommandLineResult.in(folder, "systems", "check", FILE);

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(1);
    assertThat(result.out()).contains("FAIL  a write succeeded while all links");
  }

  /// The store rejects some requests after it has executed them.
  @Test
  void detectsFalseFailureReply() throws IOException {
    replace(
        "mystore/node.py",
        "        return \"ok\"\n",
        "        return \"fail busy\" if arguments[0].endswith(\"7\") else \"ok\"\n");

    CommandLineResult result = CommandLineResult.in(folder, "systems", "check", FILE);

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(1);
    assertThat(result.out())
        .contains("were answered 'fail' but took effect: answer 'unknown' unless", "fail busy");
  }

  @Test
  void showsLastOutputOfFailedBuild() throws IOException {
    FileTrees.delete(folder.resolve("mystore"));
    create("java");
    Files.writeString(folder.resolve("mystore/Server.java"), "class Server {");

    CommandLineResult result = run();

    assertThat(result.exitCode()).isEqualTo(69);
    assertThat(result.err()).contains("the build failed", "reached end of file");
  }

  @Test
  void huntWithoutAnyPossibleFaultIsAUsageError() throws IOException {
    Files.writeString(
        folder.resolve(FILE),
        "name: a\nstart: b\nelection-timeout: 1s\ndoes-not-tolerate: [kill, pause, disk]");

    CommandLineResult result = CommandLineResult.in(folder, "hunt", FILE, "--nodes", "1");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.out()).isEmpty();
    assertThat(result.err())
        .hasLineCount(2)
        .startsWith("labrys: testing ")
        .contains("no fault that a tolerates", "more nodes");
  }

  @Test
  void doesNotOverwriteExistingSystem() {
    CommandLineResult result = CommandLineResult.in(folder, "systems", "new", "mystore");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("mystore already exists");
  }

  @Test
  void allSystemsAreListed() {
    CommandLineResult result = CommandLineResult.in(folder, "systems");

    assertThat(result.out()).contains("labrys-raft", "etcd", "FILE.yaml");
  }
}
