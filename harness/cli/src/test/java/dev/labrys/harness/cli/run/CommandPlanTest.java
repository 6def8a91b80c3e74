package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.store.RunStore;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests plans with commands on real nodes, and the repetition of a run whose command could not be
/// undone.
@Tag("night-clusters")
@Timeout(900)
final class CommandPlanTest {
  @TempDir private Path folder;

  private CommandLineResult night(String undo) throws IOException {
    Files.writeString(
        folder.resolve("mine.yaml"),
        """
        name: mine
        extends: etcd
        start-timeout: 5s
        commands:
          flaky: {run: "sh -c 'mkdir $0/first || touch $0/second' %s", undo: "%s"}
        """
            .formatted(folder, undo));
    Files.writeString(
        folder.resolve("plan.yaml"),
        """
        plan:
          - {when: operations=20, fault: 'command:name=flaky,target=n1', for: 1s}
        """);
    Files.writeString(
        folder.resolve("suite.yaml"),
        """
        suite: nightly
        time: 5s
        canaries: no
        systems: [{system: mine.yaml, nodes: 3, rate: 20, set: {version: installed}}]
        workloads: [register]
        faults: [plan.yaml]
        """);
    return CommandLineResult.in(folder, "suite", "run", "suite.yaml");
  }

  @Test
  void oneUnluckyRunDoesNotSpoilTheNight() throws IOException {
    CommandLineResult result = night("test -e " + folder.resolve("second"));

    assertThat(result.exitCode()).as("%s", result).isZero();
    assertThat(result.err()).contains("1 valid, 1 inconclusive");
  }

  @Test
  void aRunThatFailsAgainIsNotExcused() throws IOException {
    CommandLineResult result = night("false");

    assertThat(result.exitCode()).as("%s", result).isEqualTo(4);
  }

  @Test
  void aCommandThatNeverSucceedsIsNotReplacedByAnother() throws IOException {
    Files.writeString(
        folder.resolve("mine.yaml"),
        "{name: mine, extends: etcd, commands: {good: {run: 'true'}, bad: {run: 'echo {pid}'}}}");
    Files.writeString(
        folder.resolve("plan.yaml"),
        """
        plan:
          - {when: operations=20, fault: 'command:name=good,target=n1', for: 1s}
          - fault: kill:target=n1
            during: [{fault: 'command:name=bad,target=n1', for: 1s}]
        """);

    CommandLineResult result = run();

    assertThat(result.exitCode()).as("%s", result).isEqualTo(3);
    assertThat(result.out()).contains("not tested: command:name=bad", "n1 is down");
  }

  @Test
  void aNodeRestartsOnlyAfterTheCommandThatDeletesItsFile() throws IOException {
    Files.writeString(
        folder.resolve("mine.yaml"),
        """
        name: mine
        extends: etcd
        commands:
          delete-log: {run: "sh -c 'sleep 3; rm -r $0/data/member/wal' {data}", effects: [loses-durable-data]}
        """);
    Files.writeString(
        folder.resolve("plan.yaml"),
        """
        plan:
          - when: operations=20
            fault: kill:target=n1
            during: [{fault: 'command:name=delete-log,target=n1', for: 1s}]
        """);

    CommandLineResult result = run();

    List<RecordedFault> faults =
        RunRecord.read(RunStore.list(folder.resolve("runs")).getFirst().files()).events().faults();
    assertThat(faults).as("%s", result).hasSize(2).noneMatch(RecordedFault::isMissed);
    assertThat(faults.getFirst().healingNanos()).isGreaterThan(faults.getLast().activeNanos());
  }

  private CommandLineResult run() {
    return CommandLineResult.in(
        folder,
        "run mine.yaml -n 3 -w register -r 20 -t 20s --set version=installed -f plan.yaml"
            .split(" ", -1));
  }
}
