package dev.labrys.harness.search.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.cluster.host.Await;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.HuntContext;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class ShrinkerTest {
  private static final Duration TIME = Duration.ofSeconds(20);

  @TempDir private Path folder;

  /// Returns a run in which a follower that reads its own state falls behind at the first fault.
  private static Experiment stale(Deployment deployment) {
    return new Experiment(
        "stale",
        1,
        new ClusterPlan("labrys-raft", deployment, 3, Settings.of("reads=local")),
        new Experiment.Load(
            "register:keys=1", 6, 100, TIME, Duration.ofMillis(500), Client.Routing.OWN_NODE),
        new Experiment.NemesisPlan(
            Plan.parse(
                """
                300ms..2s isolate:target=n2,direction=both
                10s..13s every 1s for 300ms pause:target=leader
                """),
            Duration.ofSeconds(5)));
  }

  private RunExecutor executor(Deployment deployment, int parallel) {
    return new RunExecutor(
        folder.resolve("runs"), Samples.DRIVERS, stale(deployment).cluster(), parallel);
  }

  /// The original run is simulated even for a real cluster, which saves its time.
  private static Shrinker shrinker(RunExecutor executor, Deadline deadline) throws IOException {
    RunResult original = SimulatedRun.inMemory(stale(Deployment.SIMULATION));
    Violation.Id id = original.violations().getFirst().id();
    return new Shrinker(executor, stale(executor.deployment()), original, id, deadline);
  }

  @Test
  @Tag("night-random")
  void numberOfSimultaneousRunsDoesNotChangeTheResult() throws IOException {
    Optional<Experiment> alone =
        shrinker(executor(Deployment.SIMULATION, 1), Deadline.none()).shrink(ProgressMonitor.NONE);
    Optional<Experiment> together =
        shrinker(executor(Deployment.SIMULATION, 3), Deadline.none()).shrink(ProgressMonitor.NONE);

    assertThat(alone).isPresent().isEqualTo(together);
  }

  @Test
  @Tag("night-random")
  void keepsWhatIsPinnedOrDistinguishesTheViolationFromAKnownOne() throws IOException {
    Experiment base = stale(Deployment.SIMULATION);
    List<String> kept = List.of("reads=local", "batch-entries=7", "pre-vote=false");
    KnownFinding known =
        KnownFinding.parse(YamlReader.read("{finding: stale-read, set: {pre-vote: true}}"));
    Experiment failing =
        base.toBuilder()
            .cluster(
                base.cluster()
                    .with(4, Settings.parse(kept))
                    .overriding(Settings.of("check-quorum=false")))
            .huntContext(
                new HuntContext(
                    List.of("pre-vote", "check-quorum"),
                    true,
                    new KnownFindings("", List.of(known))))
            .build();
    RunResult original = SimulatedRun.inMemory(failing);

    Experiment smallest =
        new Shrinker(
                executor(Deployment.SIMULATION, 1),
                failing,
                original,
                original.violations().getFirst().id(),
                Deadline.none())
            .shrink(ProgressMonitor.NONE)
            .orElseThrow();

    assertThat(smallest.cluster().settings().assignments()).isEqualTo(kept);
    assertThat(smallest.cluster().nodes()).isEqualTo(4);
  }

  @Test
  @Tag("night-random")
  void keepsASettingThatAnotherOneRequires() throws IOException {
    Experiment base = stale(Deployment.SIMULATION);
    Experiment failing =
        base.toBuilder()
            .cluster(base.cluster().overriding(Settings.of("no-op=false")))
            .huntContext(new HuntContext(List.of("reads"), true, KnownFindings.NONE))
            .build();
    RunResult original = SimulatedRun.inMemory(failing);

    Experiment smallest =
        new Shrinker(
                executor(Deployment.SIMULATION, 1),
                failing,
                original,
                original.violations().getFirst().id(),
                Deadline.none())
            .shrink(ProgressMonitor.NONE)
            .orElseThrow();

    assertThat(smallest.cluster().settings().assignments()).contains("reads=local");
  }

  @Test
  void performsNoRunAfterItsDeadline() throws IOException {
    Shrinker shrinker =
        shrinker(executor(Deployment.SIMULATION, 1), Deadline.none().within(Duration.ZERO));

    assertThat(shrinker.shrink(ProgressMonitor.NONE)).isEmpty();
    assertThat(shrinker.state().runs()).isZero();
  }

  @Test
  @Tag("night-clusters")
  void realRunIsFirstCutAtItsViolation() throws Exception {
    RunExecutor executor = executor(Deployment.PROCESSES, 1);
    Deadline deadline = Deadline.none();
    Shrinker shrinker = shrinker(executor, deadline);
    FutureTask<Optional<Experiment>> shrinking =
        new FutureTask<>(() -> shrinker.shrink(ProgressMonitor.NONE));

    Thread.ofPlatform().name("shrinker").start(shrinking);
    Await.until(
        Duration.ofMinutes(2),
        () -> shrinking.isDone() || !shrinker.state().smallest().load().time().equals(TIME));
    deadline.interrupt();

    Experiment smallest = shrinking.get().orElseThrow();
    assertThat(smallest.load().time()).isLessThan(Duration.ofSeconds(5));
    assertThat(smallest.nemesis().plan().text()).contains("isolate").doesNotContain("pause");
    assertThat(RunResult.of(executor.folder(smallest)).violations()).isNotEmpty();
  }

  @Test
  void failureToRunIsErrorRatherThanPass() throws IOException {
    Files.writeString(folder.resolve("runs"), "not a directory");
    Shrinker shrinker = shrinker(executor(Deployment.PROCESSES, 1), Deadline.none());

    assertThatThrownBy(() -> shrinker.shrink(ProgressMonitor.NONE))
        .hasMessageContaining("can't create a directory for runs");
  }

  @Test
  void prunesAPlanStepByStep() {
    Plan plan =
        Plan.parse(
            "plan: [{wait: 1s}, {together: [{fault: 'kill:target=n1', for: 1s}, {steps: [{wait:"
                + " 2s}]}]}]");

    assertThat(plan.withoutStep(1)).contains(Plan.parse("plan: [{wait: 1s}]"));
    assertThat(plan.withoutStep(4))
        .contains(
            Plan.parse("plan: [{wait: 1s}, {together: [{fault: 'kill:target=n1', for: 1s}]}]"));
    assertThat(plan.withoutStep(5)).isEmpty();
  }
}
