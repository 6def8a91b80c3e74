package dev.labrys.harness.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.container.ContainersUnavailable;
import dev.labrys.cluster.container.Engine;
import dev.labrys.cluster.host.ProcessIdentity;
import dev.labrys.harness.cli.AbandonedRun;
import dev.labrys.harness.cli.terminal.CleanedRun;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.store.RunStore;
import dev.labrys.nemesis.links.ShopifyToxiproxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Timeout(120)
@Isolated("It finds the leftovers of other tests.")
@Tag("gate")
final class CleanCommandTest {
  @TempDir private Path folder;

  /// The build directories of killed processes are shared by the whole machine.
  @BeforeEach
  @AfterEach
  void removeLeftovers() {
    clean();
  }

  private CommandLineResult clean(String... more) {
    String[] all =
        Stream.concat(Stream.of("clean", "--deploy", "processes"), Stream.of(more))
            .toArray(String[]::new);
    return labrys(all);
  }

  private CommandLineResult labrys(String... arguments) {
    return CommandLineResult.in(folder, arguments);
  }

  private ProcessIdentity daemon(String run) throws IOException {
    long pid = Long.parseLong(Files.readString(folder.resolve(run).resolve("n1/daemon")).strip());
    return ProcessIdentity.of(ProcessHandle.of(pid).orElseThrow());
  }

  private Process startRun(String name) throws IOException {
    return AbandonedRun.start(folder.resolve(name));
  }

  @Test
  void doesNothingWithoutLeftovers() {
    assertThat(clean()).isEqualTo(new CommandLineResult(0, "nothing to clean up\n", ""));
    assertThat(clean("--dry-run")).isEqualTo(new CommandLineResult(0, "nothing to clean up\n", ""));
  }

  @Test
  void removesLeftoversOfKilledRunsOnly() throws IOException {
    Process killed = startRun("killed");
    Process living = startRun("living");
    try {
      List<ProcessHandle> alive = living.children().toList();
      ProcessIdentity orphan = daemon("killed");
      kill(killed);

      CommandLineResult dry = clean("--dry-run");
      assertThat(dry.exitCode()).isZero();
      assertThat(dry.out().lines()).hasSize(2).allMatch(line -> line.startsWith("would remove "));
      assertThat(orphan.isGone()).isFalse();
      CommandLineResult actualRun = clean();
      assertThat(actualRun)
          .isEqualTo(new CommandLineResult(0, dry.out().replace("would remove", "removed"), ""));

      assertThat(orphan.isGone()).isTrue();
      assertThat(daemon("living").isGone()).isFalse();
      assertThat(clean().out()).isEqualTo("nothing to clean up\n");
      assertThat(alive).hasSize(2).allMatch(ProcessHandle::isAlive);
    } finally {
      killed.destroyForcibly();
      kill(living);
    }
  }

  /// Kills the run, and waits for its nodes and their watchdogs to exit.
  private static void kill(Process run) {
    List<ProcessHandle> nodes = run.descendants().toList();
    run.destroyForcibly().onExit().join();
    nodes.forEach(node -> node.onExit().join());
  }

  @Test
  void allStopsLiveRunBeforeRemovingItsResources() throws IOException {
    Process cleaning = CleanedRun.start(folder);
    try {
      List<String> said = cleaning.inputReader().lines().toList();

      assertThat(said.getFirst()).matches("stopped runner, process \\d+");
      assertThat(said.getLast()).isEqualTo("exit code 0, alive: false");
      assertThat(said.subList(1, said.size() - 1))
          .hasSizeGreaterThanOrEqualTo(2)
          .allMatch(line -> line.startsWith("removed "));

    } finally {
      cleaning.destroyForcibly();
    }
  }

  /// Deleting a file on a stalled disk would block forever.
  @Test
  void prunesKilledRunWithItsDisks() throws IOException {
    Path run = Files.createDirectories(folder.resolve("runs/killed"));
    Files.writeString(run.resolve("experiment.json"), "{}");
    Process killed = AbandonedRun.start(run.resolve("nodes"), "disks");
    kill(killed);

    RunStore.prune(RunStore.list(folder.resolve("runs")), 0);

    assertThat(run).doesNotExist();
    assertThat(clean().out()).doesNotContain("disk");
  }

  @Test
  void cleaningContainersRequiresEngine() {
    CommandLineResult result =
        CommandLineResult.in(folder, "clean", "--deploy", "containers", "--dry-run");

    try {
      Engine.probe();
      assertThat(result.exitCode()).isZero();
    } catch (ContainersUnavailable reason) {
      assertThat(result)
          .isEqualTo(new CommandLineResult(69, "", "labrys: " + reason.getMessage() + "\n"));
    }
  }

  @Test
  void skipsContainersWithoutEngine() {
    CommandLineResult result = labrys("clean", "--dry-run");

    assertThat(result.exitCode()).isZero();
    try {
      Engine.probe();
      assertThat(result.err()).isEmpty();
    } catch (ContainersUnavailable reason) {
      assertThat(result)
          .isEqualTo(
              new CommandLineResult(
                  0,
                  "nothing to clean up\n",
                  "labrys: skipping containers: " + reason.getMessage() + "\n"));
    }
  }

  @Test
  void cleansProxiesOfKilledRunsOnRequest() throws IOException {
    String url;
    try (ShopifyToxiproxy server = ShopifyToxiproxy.start()) {
      url = server.url();
      assertThat(clean("--toxiproxy", url))
          .isEqualTo(new CommandLineResult(0, "nothing to clean up\n", ""));
      assertThat(clean("--toxiproxy", "here").exitCode()).isEqualTo(64);
    }
    CommandLineResult result = clean("--toxiproxy", url);
    assertThat(result.exitCode()).isEqualTo(69);
    assertThat(result.err()).contains("cannot reach the Toxiproxy server at");
  }

  @Test
  void refusesDryRunOnACluster() {
    CommandLineResult result = labrys("clean", "staging.yaml", "--dry-run");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("don't apply to a cluster file");
  }

  @Test
  void simulationLeavesNothing() {
    CommandLineResult result = CommandLineResult.in(folder, "clean", "--deploy", "simulation");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("processes or containers").hasLineCount(1);
  }

  @Test
  void reportsRemovedResourcesDespiteFailure() throws IOException {
    kill(startRun("killed"));

    CommandLineResult result = clean("--toxiproxy", "http://127.0.0.1:1");

    assertThat(result.exitCode()).isEqualTo(69);
    assertThat(result.out().lines())
        .hasSize(2)
        .allMatch(line -> line.startsWith("removed process"));
    assertThat(result.err()).contains("cannot reach the Toxiproxy server").hasLineCount(1);
  }

  @Test
  void unknownDeploymentIsUsageError() {
    assertThat(CommandLineResult.in(folder, "clean", "--deploy", "clouds").exitCode())
        .isEqualTo(64);
  }
}
