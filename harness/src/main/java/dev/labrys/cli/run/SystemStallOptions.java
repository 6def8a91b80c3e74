package dev.labrys.cli.run;

import dev.labrys.cli.terminal.Choice;
import dev.labrys.cli.terminal.CommandFailure;
import dev.labrys.cli.terminal.ExitCode;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.SystemUnderTest;
import dev.labrys.cluster.config.Durations;
import dev.labrys.experiment.spec.Experiment.ClusterPlan;
import dev.labrys.experiment.spec.JsonFiles;
import dev.labrys.experiment.spec.LinkPlan;
import dev.labrys.experiment.store.Replay;
import dev.labrys.repro.StalledCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options and the JSON output of `labrys repro sleep-stall --system`.
final class SystemStallOptions {
  /// The version of the JSON format, incremented when a field changes its meaning or is removed.
  private static final int VERSION = 1;

  private static final Duration MIN_STALL = Duration.ofMillis(1_400);

  @Option(
      names = "--system",
      required = true,
      paramLabel = "NAME",
      description =
          "Freeze the leader of this system while a command is in flight, and report"
              + " whether the command is committed on its own, only after a follow-up command,"
              + " or never. Exits with 1 if the system stops committing or loses an acknowledged"
              + " command.")
  private String system = SystemUnderTest.DEFAULT;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Set an option of the system under test. May be repeated.")
  private List<String> settings = List.of();

  @Option(
      names = {"-n", "--nodes"},
      paramLabel = "N",
      description = "Number of nodes. Default: 3.")
  private int nodes = 3;

  @Option(names = "--image", paramLabel = "NAME", description = "Container image for the nodes.")
  private String image = "";

  @Option(
      names = "--stall",
      paramLabel = "TIME",
      description =
          "Duration of the stall. Default: twice the system's election timeout, but at"
              + " least 1.4s.")
  private @Nullable Duration stall;

  /// Returns the cluster to stall.
  ///
  /// @throws CommandFailure if it cannot be started on this machine
  ClusterPlan plan(Terminal terminal, Deployment deployment) {
    ClusterPlan plan =
        new ClusterPlan(
                terminal.system(system),
                deployment,
                nodes,
                settings,
                LinkPlan.EMBEDDED,
                ImageRecipe.resolve(image, terminal.path(".")))
            .withCompatibleLinks();
    plan.check();
    return plan;
  }

  Duration stall(ClusterPlan plan) {
    Duration twoTimeouts = plan.electionTimeout().multipliedBy(2);
    return stall != null ? stall : twoTimeouts.compareTo(MIN_STALL) > 0 ? twoTimeouts : MIN_STALL;
  }

  /// Returns the command that repeats this test.
  String replayCommand(ClusterPlan plan, long runs) {
    List<String> arguments = new ArrayList<>(List.of(Replay.launcher(), "repro", "sleep-stall"));
    Replay.add(arguments, "--system", plan.system());
    settings.forEach(setting -> Replay.add(arguments, "--set", setting));
    Replay.add(arguments, "--nodes", Integer.toString(nodes));
    Replay.add(arguments, "--deploy", plan.deployment().toString());
    if (!image.isEmpty()) {
      Replay.add(arguments, "--image", plan.image());
    }
    Replay.add(arguments, "--stall", Durations.format(stall(plan).toNanos()));
    Replay.add(arguments, "--runs", Long.toString(runs));
    return String.join(" ", arguments);
  }

  static ExitCode verdict(List<StalledCommand> commands) {
    if (commands.stream().anyMatch(command -> command.fate().isViolation())) {
      return ExitCode.VIOLATION;
    }
    return commands.stream().anyMatch(command -> command.fate().isTested())
        ? ExitCode.SUCCESS
        : ExitCode.VACUOUS;
  }

  static String json(List<StalledCommand> commands, String replayCommand) throws IOException {
    List<JsonCommand> rows =
        commands.stream()
            .map(command ->
                new JsonCommand(
                    command.node().name(),
                    Choice.name(command.fate()),
                    command.nanos(),
                    command.text()))
            .toList();
    return JsonFiles.line(new JsonResults(VERSION, verdict(commands).word(), replayCommand, rows));
  }

  /// The JSON output.
  record JsonResults(
      int labrysSystemStall, String verdict, String replayCommand, List<JsonCommand> commands) {}

  record JsonCommand(String node, String fate, long nanos, String text) {}
}
