package dev.labrys.harness.cli.run;

import dev.labrys.checker.result.Conclusion;
import dev.labrys.harness.cli.output.CampaignScreen;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.explain.ReportWriter;
import dev.labrys.harness.report.TerminalLayout;
import dev.labrys.harness.search.campaign.GrayFailureSurvival;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.nemesis.liveness.GrayFailure;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `labrys survive`: measures how a cluster serves during each [GrayFailure].
@Command(
    name = "survive",
    header = "Show which lasting faults a cluster survives.",
    description = {
      "Runs one test for each gray failure: a lasting fault of a link or a disk, under which all"
          + " nodes keep running. It prints the longest outage of writes, the median latency and"
          + " the number of elections during each.",
      "",
      "An outage is a violation only if the system file promises to survive that fault, under"
          + " 'tolerates', or if it exceeds --max-outage. Safety is checked in every run. See"
          + " docs/how-to/gray-failures.md."
    },
    footer = {
      "  # In about seven minutes",
      "  labrys survive etcd",
      "",
      "  # Fail if a slow disk stops the writes for more than two seconds",
      "  labrys survive mystore.yaml --faults leader-disk-slow --max-outage 2s"
    })
public final class SurviveCommand implements Callable<Integer> {
  private static final String ROW = "  %-20s %-9s %-15s %-9s %-10s %s";

  private final Terminal terminal;
  private final Drivers drivers;
  private final List<String> notes = new ArrayList<>();
  private volatile boolean isInterrupted;

  @Parameters(arity = "0..1", paramLabel = "SYSTEM", description = ClusterArguments.SYSTEM)
  private @Nullable String system;

  @ArgGroup(validate = false, heading = "%nCluster:%n")
  private ClusterArguments clusterOptions = new ClusterArguments();

  @Option(
      names = {"-f", "--faults"},
      split = ",",
      paramLabel = "FAILURE",
      description = "Test only these: ${COMPLETION-CANDIDATES}.")
  private List<GrayFailure> selected = new ArrayList<>();

  @Option(
      names = "--max-outage",
      paramLabel = "TIME",
      description = "Exit with 1 if an outage is longer, also where nothing is promised.")
  private @Nullable Duration maxOutage;

  @Option(
      names = {"-o", "--out"},
      paramLabel = "DIR",
      description = "Directory in which to save the runs. Default: ${DEFAULT-VALUE}.")
  private String out = "runs";

  public SurviveCommand(Terminal terminal, Drivers drivers) {
    this.terminal = terminal;
    this.drivers = drivers;
  }

  @Override
  public Integer call() throws IOException {
    ClusterPlan cluster = clusterOptions.plan(terminal, system, SystemUnderTest::defaultDeployment);
    if (!cluster.tested().reportsStatus()) {
      throw CommandFailure.usage(
          "these faults are aimed at the leader, but %s does not report it: see 'status' in docs/reference/line-protocol.md"
              .formatted(cluster.tested().name()));
    }
    drivers.of(cluster).check();
    terminal.say(
        "Testing %s (%s)\n\n"
            .formatted(cluster.label(cluster.settings()), cluster.deploymentText()));
    terminal.say(
        ROW.formatted("Failure", "Promised", "Longest outage", "Latency", "Elections", "Verdict")
            + "\n");
    List<ExitCode> codes = new ArrayList<>();
    try (Closeable _ = terminal.stopOnInterrupt(() -> isInterrupted = true)) {
      for (GrayFailure failure : selected.isEmpty() ? List.of(GrayFailure.values()) : selected) {
        if (!isInterrupted) {
          test(sized(cluster, failure), failure).ifPresent(codes::add);
        }
      }
    }
    terminal.say("\n");
    notes.forEach(terminal::say);
    return codes.stream().max(Comparator.naturalOrder()).orElse(ExitCode.UNAVAILABLE).code();
  }

  /// Uses the fewest nodes that a failure needs, unless the user, the hosts or the roles have
  /// decided.
  private ClusterPlan sized(ClusterPlan cluster, GrayFailure failure) {
    boolean isFixed =
        cluster.running().isPresent()
            || clusterOptions.chosenNodes().isPresent()
            || !cluster.hosts().isEmpty()
            || !cluster.topology().isSingleGroup();
    return isFixed ? cluster : cluster.with(failure.minNodes(), cluster.settings());
  }

  /// Prints the row of a failure. One that is not possible counts only if the user has asked for
  /// it.
  private Optional<ExitCode> test(ClusterPlan cluster, GrayFailure failure) throws IOException {
    String promised =
        failure.promise().filter(cluster.tolerances()::contains).isPresent() ? "yes" : "no";
    Experiment experiment;
    try {
      experiment =
          GrayFailureSurvival.experiment(
              cluster,
              failure,
              drivers.of(cluster).capabilities(),
              TestSettings.NONE,
              Optional.ofNullable(maxOutage));
    } catch (UnsupportedOperationException e) {
      terminal.say(ROW.formatted(failure, promised, "", "", "", "not tested") + "\n");
      note(failure, ErrorDiagnosis.messageOf(e));
      return selected.isEmpty() ? Optional.empty() : Optional.of(ExitCode.UNAVAILABLE);
    }
    Run run =
        Run.of(
                experiment,
                RunFolder.create(terminal.folder(out), experiment.name(), Instant.now()),
                drivers)
            .stoppingWhen(() -> isInterrupted);
    RunResult result;
    try (Closeable _ =
        new CampaignScreen(terminal)
            .show(() -> failure + ": " + run.progress().snapshot().step())) {
      result = run.perform();
      ReportWriter.write(run.folder(), result);
    }
    Conclusion conclusion = result.conclusion();
    Optional<GrayFailureSurvival> survival = GrayFailureSurvival.of(result.record());

    ExitCode code = ExitCode.of(conclusion.status());
    terminal.say(
        ROW.formatted(
                failure,
                promised,
                survival.map(GrayFailureSurvival::describeOutage).orElse(""),
                survival.map(GrayFailureSurvival::describeLatency).orElse(""),
                survival.map(each -> Long.toString(each.elections())).orElse(""),
                code.word())
            + "\n");
    if (code != ExitCode.SUCCESS) {
      note(failure, conclusion.reasons().getFirst());
      notes.add("    report  %s\n".formatted(terminal.displayPath(run.folder().report())));
    }
    return Optional.of(code);
  }

  private void note(GrayFailure failure, String text) {
    notes.add(
        new TerminalLayout(terminal.style())
            .paragraph(TerminalLayout.Tone.NORMAL, "  ", failure + ": " + text)
            .toString());
  }
}
