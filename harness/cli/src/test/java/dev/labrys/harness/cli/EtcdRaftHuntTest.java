package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.store.RunStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Hunts on etcd's raft library, which also cover the Go side of the simulator protocol.
@Tag("night-systems")
@Timeout(300)
final class EtcdRaftHuntTest {
  private static final String REMOVALS =
      "--scenario churn --set step-down-on-removal=false --set writes=blocking --runs 30";

  @TempDir private Path folder;

  private CommandLineResult hunt(String options) {

    String command = "hunt etcd-raft --nodes 3 --seed 1" + " --parallel 1 --time 4m ";
    return CommandLineResult.in(folder, (command + options).split(" "));
  }

  @Test
  void findsNothingInTheCorrectAdapter() {
    CommandLineResult hunt = hunt("--runs 8");

    assertThat(hunt.exitCode()).as(hunt.out() + hunt.err()).isZero();
    assertThat(hunt.out()).startsWith("VALID  no findings in 8 runs");
  }

  @Test
  void findsAdapterThatSendsBeforeSyncing() {
    CommandLineResult hunt = hunt("--runs 200 --fail-fast --set send-before-sync=true");

    assertThat(hunt.exitCode()).as(hunt.out() + hunt.err()).isEqualTo(1);
    assertThat(hunt.out()).contains("Log Durability");
  }

  @Test
  void namesTheSupportedVersions() {
    CommandLineResult hunt = hunt("--set library=3.5.21");

    assertThat(hunt.exitCode()).isEqualTo(64);
    assertThat(hunt.err()).contains("expected a version 3.6.x or 3.7.x");
  }

  @Test
  void knownBugFailsTheHuntUnlessItIsIgnoredOrPatched() {
    CommandLineResult hunt = hunt(REMOVALS);

    assertThat(hunt.exitCode()).as(hunt.toString()).isOne();
    assertThat(hunt.out())
        .contains("(known bug removed-leader)", "--ignore reported")
        .doesNotContain("shrunk");
    CommandLineResult ignored = hunt(REMOVALS + " --ignore reported");
    assertThat(ignored.exitCode()).isZero();
    assertThat(ignored.out()).doesNotContain("match symptoms");
    assertThat(hunt(REMOVALS + " --set fixes=all").exitCode()).isZero();
    assertThat(
            hunt(REMOVALS + " --set fixes=all-but:removed-leader --fail-fast --no-shrink")
                .exitCode())
        .isOne();
  }

  @Test
  void regressionTestDoesNotPassByIgnoringItsOwnCause() throws IOException {
    String test =
        Files.readString(Path.of("../../systems/etcd-raft/bugs/removed-leader/regression.json"));
    Files.writeString(
        folder.resolve("test.json"), test.replaceFirst("\"known\" : \\[", "$0\"reported\""));

    CommandLineResult replay = CommandLineResult.in(folder, "replay", "test.json", "--trust");

    assertThat(replay.out()).as(replay.toString()).contains("INCONCLUSIVE", "own finding occurred");
  }

  @Test
  void newBugWithKnownSymptomIsNotIgnored() throws IOException {
    // The leader answers reads without a quorum.
    editLibrary(
        "readOnly: *newReadOnly\\(c.ReadOnlyOption\\)",
        "readOnly: newReadOnly(ReadOnlyLeaseBased)");

    CommandLineResult hunt =
        hunt("--set library=./raft --ignore reported --runs 200 --fail-fast --no-shrink");

    assertThat(hunt.exitCode()).as(hunt.toString()).isOne();
    assertThat(hunt.out()).contains("new: Read Quorum in");
    assertThat(hunt.err()).doesNotContain("can't be recognized");
  }

  @Test
  void readIndexMustCoverWhatOtherNodesHaveCommitted() throws IOException {
    editLibrary(
        "ReadState\\{Index: m.GetIndex\\(\\)",
        "ReadState{Index: min(m.GetIndex(), r.raftLog.committed)");

    CommandLineResult hunt =
        hunt("--set library=./raft --set fixes=all --runs 200 --fail-fast --no-shrink");

    assertThat(hunt.exitCode()).as(hunt.toString()).isOne();
    assertThat(hunt.out())
        .contains("Linearizable Reads is violated", "was committed before the read arrived")
        .doesNotContain("known cause");
  }

  @Test
  void namesThePatchThatDoesNotApply() throws IOException {
    editLibrary("if m.GetType\\(\\) == pb.MsgAppResp ", "if pb.MsgAppResp == m.GetType() ");

    CommandLineResult hunt = hunt("--set library=./raft --set fixes=all --runs 8");

    assertThat(hunt.exitCode()).as(hunt.toString()).isZero();
    assertThat(hunt.out()).containsOnlyOnce("does not apply").contains("known bug async-term");
  }

  @Test
  void replayShowsTheLogsAndHintsAtTheFaultyFunction() throws IOException {
    editLibrary(
        "func \\(r \\*raft\\) handleSnapshot.*",
        "$0\nif r.Term > 5 { println(\"planted\"); r.raftLog.committed++ }");
    hunt("--set library=./raft --set fixes=all --runs 200 --fail-fast --no-shrink");
    String run = RunStore.list(folder.resolve("runs")).getFirst().path().toString();

    CommandLineResult replay =
        CommandLineResult.in(
            folder, "replay", run, "--trust", "--trace", "--log-level=debug", "--hints");

    assertThat(replay.out()).contains("print text=planted", "became leader");
    assertThat(replay.err())
        .containsPattern("handleSnapshot \\(raft.go:\\d+\\) ran shortly before")
        .contains("the same events");
  }

  @Test
  void savesASecondRunIfOtherCodeCausesTheSameSymptom() throws IOException {
    editLibrary(
        "func \\(r \\*raft\\) Step\\(.*",
        """
        $0
        if m.GetType() == pb.MsgSnap && r.Term == 3 || m.GetType() == pb.MsgTimeoutNow && r.Term == 2 { panic("planted") }\
        """);

    CommandLineResult hunt = hunt("--set library=./raft --set fixes=all --runs 40");

    assertThat(hunt.out()).contains("Another run has this symptom, but ran other code");
    assertThat(RunStore.list(folder.resolve("runs")))
        .anyMatch(run -> hunt.out().contains("Its story is in " + run.name() + "."));
  }

  @Test
  void namesTheFixes() {
    CommandLineResult hunt = hunt("--set fixes=all-but:typo");

    assertThat(hunt.exitCode()).isEqualTo(64);
    assertThat(hunt.err()).contains("no fix 'typo'", "async-term");
  }

  /// Creates the working tree `raft`, with a change in `raft.go`.
  private void editLibrary(String regex, String replacement) throws IOException {
    String copy =
        """
        cd "$0" && go mod download "$1" && cp -R "$(go env GOMODCACHE)/$1" raft && chmod -R u+w raft
        """;
    ExternalCommand.run("sh", "-c", copy, folder.toString(), "go.etcd.io/raft/v3@v3.7.0");
    Path file = folder.resolve("raft/raft.go");
    assertThat(file).content().containsPattern(regex);
    Files.writeString(file, Files.readString(file).replaceFirst(regex, replacement));
  }
}
