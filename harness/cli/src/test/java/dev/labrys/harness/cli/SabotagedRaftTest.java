package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.store.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Breaks the simulated Python Raft in ways that leave its histories linearizable.
@Tag("night-languages")
final class SabotagedRaftTest {
  private static final String RUN =
      "run py/py.yaml --nodes 3 --time 5s --rate 50 --seed 1 --faults ./faults --workload ";
  private static final String HUNT = "hunt py/py.yaml --nodes 3 --seed 1 --runs 10 --no-shrink";
  private static final String KILL_LEADER = "kill:target=leader";

  @TempDir private Path folder;

  @BeforeEach
  void create() {
    labrys(0, "systems new py --simulated --language python");
  }

  private String labrys(int exitCode, String arguments) {
    CommandLineResult result = CommandLineResult.in(folder, arguments.split(" ", -1));
    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(exitCode);
    return result.out().replaceAll("\\s+", " ");
  }

  private String run(int exitCode, String workload, String fault) throws IOException {
    Files.writeString(folder.resolve("faults"), "1s..2s " + fault + "\n");
    return labrys(exitCode, RUN + workload);
  }

  private void replace(String text, String replacement) throws IOException {
    Path node = folder.resolve("py/node.py");
    assertThat(node).content().contains(text);
    Files.writeString(node, Files.readString(node).replace(text, replacement));
  }

  /// Inserts a statement into a method, after the line that ends with `text`.
  private void insertAfter(String text, String statement) throws IOException {
    replace(text + "\n", text + "\n        " + statement + "\n");
  }

  private Path firstIn(String directory) throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve(directory))) {
      return files
          .filter(file -> RunFolder.isRunFolder(file) || file.toString().endsWith(".json"))
          .sorted()
          .findFirst()
          .orElseThrow();
    }
  }

  private void declareChecksums() throws IOException {
    replace("\"messages\"]", "\"messages\", \"checksums\"]");
  }

  private void forgetVotes() throws IOException {
    insertAfter("self.store = {}", "self.term, self.vote = 0, 0");
  }

  @Test
  void intactRaftPassesHunt() {
    labrys(0, HUNT);
  }

  @Test
  void corruptionOfMissingFileExcusesNothing() throws IOException {
    declareChecksums();
    forgetVotes();

    assertThat(run(1, "register", "corrupt:target=leader,file=snapshot"))
        .contains("Vote Durability")
        .doesNotContain("excused", "verified: 1 corrupt");
  }

  @Test
  void exitOfDamagedNodeIsNotBlamedOnAnother() throws IOException {
    declareChecksums();
    insertAfter(
        "on_start(self):",
        "if self.files.get('log', b'').endswith(b'torn'): import os; os._exit(1)");

    assertThat(run(0, "register", "corrupt:target=leader,file=log,how=torn-write"))
        .contains("excused", "exited with code 1");
  }

  @Test
  void violationSurvivesInvalidLineInItsStep() throws IOException {
    insertAfter(
        "request, command):",
        "self.emit('violation', 'Own_Rule', 'it is broken'); self.emit('oops')");

    assertThat(run(1, "register", KILL_LEADER)).contains("Own Rule");
  }

  @Test
  void messageStormIsALivelock() throws IOException {
    insertAfter("retry=0):", "if self.term > 1: self.broadcast(); self.broadcast()");

    assertThat(run(1, "register", KILL_LEADER)).contains("Livelock", "similar steps");
  }

  @Test
  void leakOfFilesIsAFinding() throws IOException {
    insertAfter(
        "on_start(self):",
        "import resource; resource.setrlimit(resource.RLIMIT_NOFILE, (200, 200))");
    insertAfter("sender, data):", "import os; os.dup(1)");

    assertThat(run(1, "register", KILL_LEADER))
        .contains("Resource exhaustion", "Too many open files");
  }

  @Test
  void readsThatStopAfterRestartFailHunt() throws IOException {
    insertAfter(
        "request, command):",
        "if command[0] == 'get' and self.files: return self.unknown(request, 'no')");

    // The bound is 5 s, and the run ends two bounds after the restart.
    assertThat(run(1, "register", "kill:target=all"))
        .contains("no read succeeded", "it had not recovered by the last attempt, at 12.0");
    labrys(1, HUNT);
  }

  @Test
  void followerThatDropsAllReadsIsStuckUnlessAllFollowersDo() throws IOException {
    insertAfter("request, command):", "if command[0] == 'get' and self.role != 'leader': return");
    run(0, "register", KILL_LEADER);

    replace("!= 'leader': return", "!= 'leader' and self.files: return");
    replace("\"messages\"]", "\"messages\", \"transfer\"]");
    replace("    def propose(", "    def on_transfer(self, *_): pass\n    def propose(");
    assertThat(run(1, "register", KILL_LEADER)).contains("served no read");
  }

  @Test
  void replyThatWaitsForTheNextRequestIsLateOnlyIfIdlenessIsTolerated() throws IOException {
    replace("\"messages\"]", "\"messages\", \"always-replies\"]");
    insertAfter("on_start(self):", "self.started, self.held = self.now, []");
    insertAfter(
        "request, command):",
        "if 2e9 < self.now - self.started < 4e9: return self.held.append(request)\n"
            + "        while self.held: self.unknown(self.held.pop(), 'late')");
    Files.writeString(
        folder.resolve("idle.yaml"),
        """
        plan: [{at: 2500ms, fault: "cut-clients:target=all", for: 9s}]
        end: {at: 11s, from: 5s, when: settled}
        """);
    String run =
        "run py/py.yaml --nodes 3 --rate 20 --time 18s --seed 1 --workload register --faults"
            + " ./idle.yaml";
    labrys(0, run);

    Files.writeString(
        folder.resolve("py/py.yaml"), "tolerates: [idle-periods]\n", StandardOpenOption.APPEND);
    assertThat(labrys(1, run)).contains("Unanswered request");
  }

  @Test
  void infrequentHeartbeatsCauseUnstableLeadership() throws IOException {
    String hunt = HUNT + " --scenario steady-state --fail-fast";
    labrys(0, hunt);

    replace("HEARTBEAT, 40 *", "HEARTBEAT, 400 *");
    assertThat(labrys(1, hunt)).contains("Unstable leadership");
  }

  @Test
  void backlogIsInconclusiveUnlessItsRequestsFail() throws IOException {
    // After a restart, each request waits for three seconds.
    insertAfter("on_start(self):", "self.queue = []");
    replace("request, command):", "request, command, is_due=False):");
    insertAfter(
        "is_due=False):",
        "if self.files and self.role == 'leader' and not is_due: return"
            + " self.queue.append((self.now, request, command))");
    String serve = "self.on_request(*self.queue.pop(0)[1:], True)";
    insertAfter(
        "on_timer(self, timer):",
        "while self.queue and self.now - self.queue[0][0] > 3e9: " + serve);
    Files.writeString(folder.resolve("faults"), "1s..2s kill:target=all\n");
    String run = RUN + "register --recovery 20s";
    assertThat(labrys(4, run))
        .contains("liveness: no write succeeded", "final reads succeeded in time");

    replace(serve, "self.unknown(self.queue.pop(0)[1], 'late')");
    assertThat(labrys(1, run)).contains("No recovery");
  }

  @Test
  void compareAndSetThatNeverSucceedsDoesNotPass() throws IOException {
    insertAfter("request, command):", "if command[0] == 'cas': return self.unknown(request, 'no')");

    assertThat(run(1, "cas-register", KILL_LEADER))
        .contains("No recovery", "no 'cas-register.cas' operation succeeded");
    // With this seed, most runs have no compare-and-set, and are valid.
    assertThat(labrys(1, "hunt py/py.yaml --seed 1 --runs 30 --no-shrink")).contains("No recovery");
  }

  @Test
  void silentAdapterPassesNeitherRegressionTestNorHunt() throws IOException {
    forgetVotes();
    run(1, "register", KILL_LEADER);
    labrys(0, "keep --trust " + firstIn("runs"));
    String replay = "replay --trust " + firstIn("py/testdata/labrys");
    labrys(1, replay);
    insertAfter(
        "on_start(self):",
        "emit = self.emit; self.emit = lambda kind, *words:"
            + " kind in ('state', 'entry', 'apply') or emit(kind, *words)");
    replace("*payload), *header)", "*payload))");

    assertThat(labrys(3, replay)).contains("declared feature");
    replace("self.term, self.vote = 0, 0", "");
    assertThat(labrys(3, HUNT)).contains("declared feature");
  }

  @Test
  void findingIsNotRetestedWithoutTheEventsOfItsInvariant() throws IOException {
    forgetVotes();
    assertThat(run(1, "register", KILL_LEADER)).contains("Vote Durability");
    replace("self.term, self.vote = 0, 0", "");
    String replay = "replay --trust --seeds 2 " + firstIn("runs");
    labrys(0, replay);
    replace(", \"messages\"]", "]");
    replace("*payload), *header)", "*payload))");

    assertThat(labrys(3, replay)).contains("the events that Vote Durability needs are missing");
  }

  @Test
  void everyValueOfASettingIsTested() throws IOException {
    Files.writeString(
        folder.resolve("py/py.yaml"),
        "vary: {reads: [log, log, log, only]}\n",
        StandardOpenOption.APPEND);
    insertAfter(
        "request, command):",
        "if self.settings['reads'] == 'only' and command[0] != 'get': return self.fail(request,"
            + " 'no')");

    assertThat(labrys(3, "hunt py/py.yaml --seed 1 --runs 16"))
        .contains("no write succeeded with reads=only");
    labrys(64, "run py/py.yaml --set reads=log,only");
  }
}
