package dev.labrys.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.cluster.host.ProcessIdentity;
import dev.labrys.cluster.host.RunsToClean;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("night-clusters")
@Timeout(120)
final class ContainerLeftoversTest {
  @TempDir private Path folder;

  private Process startRunner() throws IOException {
    return new ProcessBuilder(
            ProcessHandle.current().info().command().orElseThrow(),
            "-cp",
            System.getProperty("java.class.path"),
            KillableRunner.class.getName(),
            folder.toString())
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }

  /// Returns the ID of the runner's run.
  private static String awaitRun(Process runner) throws IOException {
    BufferedReader said =
        new BufferedReader(new InputStreamReader(runner.getInputStream(), StandardCharsets.UTF_8));
    String line = said.readLine();
    assertThat(line).startsWith("RUNNING ");
    return line.substring("RUNNING ".length());
  }

  @Test
  void removesLeftoversOfKilledRunner() throws IOException {
    Engine engine = Engine.find();
    ContainerLeftovers leftovers = new ContainerLeftovers(engine);
    Process runner = startRunner();
    try {
      String run = awaitRun(runner);
      assertThat(RunResources.runsOf(engine, runner.pid())).containsExactly(run);
      assertThat(leftovers.remove(RunsToClean.ORPHANS)).noneMatch(name -> name.contains(run));

      runner.destroyForcibly().onExit().join();

      assertThat(RunResources.of(engine, run)).hasSize(3);
      assertThat(leftovers.remove(RunsToClean.ORPHANS))
          .contains(
              "container labrys-%s-n1".formatted(run),
              "network labrys-%s-net".formatted(run),
              "volume labrys-%s-n1".formatted(run));
      assertThat(RunResources.of(engine, run)).isEmpty();
    } finally {
      runner.destroyForcibly().onExit().join();
      leftovers.remove(RunsToClean.ORPHANS);
    }
  }

  @Test
  void terminatedRunnerLeavesNothing() throws IOException {
    Engine engine = Engine.find();
    Process runner = startRunner();
    try {
      String run = awaitRun(runner);

      runner.destroy();
      runner.onExit().join();

      assertThat(RunResources.of(engine, run)).isEmpty();
    } finally {
      runner.destroyForcibly().onExit().join();
      new ContainerLeftovers(engine).remove(RunsToClean.ORPHANS);
    }
  }

  @Test
  void ignoresForeignResources() throws IOException {
    Engine engine = Engine.find();
    String here = ProcessIdentity.self().place();
    ProcessIdentity gone = new ProcessIdentity(here, 999_999_999, "0");
    ProcessIdentity elsewhere = new ProcessIdentity("another machine", 999_999_999, "0");
    List<ResourceLabels> runs =
        List.of(
            new ResourceLabels(OwnerTag.of(gone, 0)),
            new ResourceLabels(OwnerTag.of(elsewhere, 0)),
            new ResourceLabels(OwnerTag.of(ProcessIdentity.self(), 0)));
    for (ResourceLabels run : runs) {
      engine.client().createVolumeCmd().withName(run.name("v")).withLabels(run.labels()).exec();
    }
    engine.client().createVolumeCmd().withName("labrys-of-somebody").exec();
    try {
      assertThat(new ContainerLeftovers(engine).remove(RunsToClean.ORPHANS))
          .contains("volume " + runs.get(0).name("v"))
          .noneMatch(name -> name.contains(runs.get(1).id()) || name.contains(runs.get(2).id()));

      assertThat(RunResources.of(engine, runs.get(0).id())).isEmpty();
      assertThat(RunResources.of(engine, runs.get(1).id())).hasSize(1);
      assertThat(RunResources.of(engine, runs.get(2).id())).hasSize(1);
      assertThat(RunResources.of(engine, "labrys-of-somebody")).hasSize(1);
    } finally {
      for (ResourceLabels run : runs) {
        new EngineResources(engine).remove(run.id());
      }
      engine.client().removeVolumeCmd("labrys-of-somebody").exec();
    }
  }
}
