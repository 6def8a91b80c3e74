package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.checker.Status;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.ExperimentFile;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.history.Event;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("night-clusters")
final class WatchdogTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Duration SHORT = Duration.ofSeconds(3);

  /// A run that would exceed the watchdog's deadline.
  private static final Experiment EXPERIMENT =
      new Experiment(
          "blocked",
          1,
          new ClusterPlan("labrys-raft", Deployment.PROCESSES, 1, Settings.NONE),
          new Experiment.Load("register", 2, 100, Duration.ofHours(1), LONG, Client.Routing.LEADER),
          new Experiment.NemesisPlan(Plan.NONE, LONG));

  private final RunContext context = new RunContext(EXPERIMENT);
  private final CompletableFuture<Boolean> release = new CompletableFuture<>();

  @TempDir private Path parent;

  @AfterEach
  void releaseBlockedThreads() {
    release.complete(true);
  }

  private RunFolder folder() throws IOException {
    RunFolder folder = RunFolder.create(parent, "run", Instant.now());
    ExperimentFile.of(EXPERIMENT, false).write(folder.experiment());
    return folder;
  }

  private RunResult perform(RunFolder folder, Watchdog.Limits limits, Consumer<Event> tap)
      throws IOException {

    try (Drivers drivers = new Drivers()) {
      RealDriver driver = (RealDriver) drivers.of(EXPERIMENT.cluster());
      new Watchdog(context, folder, limits).perform(new RealRun(context, folder, driver, tap));
    }
    Processes.awaitNoneBelow(parent);
    return RunResult.of(folder);
  }

  @Test
  void deadlockedRunIsInconclusiveAndLeavesAThreadDumpButNoNode() throws IOException {
    RunFolder folder = folder();

    // The tap runs under the lock of the recorder, so every thread of the run blocks.
    RunResult report =
        perform(
            folder,
            new Watchdog.Limits(LONG, SHORT, SHORT, LONG, LONG),
            event -> {
              if (event instanceof Event.Note note && note.label().equals("phase")) {
                release.join();
              }
            });

    assertThat(report.conclusion().status()).isEqualTo(Status.INCONCLUSIVE);
    assertThat(report.conclusion().reasons()).anyMatch(reason -> reason.contains("threads.txt"));
    assertThat(folder.threadDump()).content().contains("WatchdogTest", "Run$Phases.run");
  }

  @Test
  void runThatMissesItsDeadlineAtTheStartIsInconclusive() throws IOException {
    RunResult report =
        perform(folder(), new Watchdog.Limits(Duration.ZERO, LONG, LONG, LONG, LONG), _ -> {});

    assertThat(report.conclusion().status()).isEqualTo(Status.INCONCLUSIVE);
    assertThat(report.conclusion().reasons()).anyMatch(reason -> reason.contains("deadline"));
  }

  @Test
  void abandonsBlockedCheck() throws IOException {
    RunFolder folder = folder();
    Duration none = Duration.ZERO;
    Watchdog watchdog =
        new Watchdog(context, folder, new Watchdog.Limits(LONG, LONG, none, LONG, none));

    assertThatThrownBy(() -> watchdog.judge(release::join)).hasMessageContaining("labrys check");
    assertThat(folder.threadDump()).exists();
  }
}
