package dev.labrys.cli.run;

import dev.labrys.cli.output.RunText;
import dev.labrys.cli.terminal.CommandFailure;
import dev.labrys.cli.terminal.CountArgument;
import dev.labrys.cli.terminal.Diagnosis;
import dev.labrys.cli.terminal.DurationArgument;
import dev.labrys.cli.terminal.ExitCode;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.NotSimulatedException;
import dev.labrys.cluster.SimulatedSystem;
import dev.labrys.cluster.SystemUnderTest;
import dev.labrys.cluster.process.Registry;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.KnownFinding;
import dev.labrys.history.Seed;
import dev.labrys.hunt.Hunt;
import dev.labrys.hunt.Trials;
import dev.labrys.report.Seconds;
import dev.labrys.scenario.Scenario;
import dev.labrys.scenario.Scenarios;
import dev.labrys.scenario.Swarm;
import dev.labrys.sdk.node.Feature;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `labrys hunt`: searches for violations with randomized runs.
@Command(
    name = "hunt",
    header = "Search for violations with many randomized runs.",
    descriptionHeading = "%n",
    description = {
      "Each run has one of the scenarios below, and a random cluster size, workload, system options"
          + " and timing of faults. Only faults that a correct Raft implementation must"
          + " tolerate are injected. Each kind of violation is printed when it is first found; the"
          + " summary says how many runs showed it.",
      "",
      "Simulated systems run in virtual time, and up to a fifth of the time goes into shrinking"
          + " their violations. Other systems run in real time; use 'labrys shrink DIR' to"
          + " shrink their violations."
    },
    parameterListHeading = "%nArguments:%n",
    optionListHeading = "%nOptions:%n",
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Test the built-in Raft implementation for one minute",
      "  labrys hunt --for 1m",
      "",
      "  # Find a planted bug in the built-in implementation",
      "  labrys hunt --set mutant=commits-old-terms",
      "",
      "  # Test the locally installed etcd",
      "  labrys hunt etcd --for 1h",
      "",
      "  # Only depose leaders",
      "  labrys hunt etcd --scenario failover,stale-leader",
      "",
      "  # Test a cluster that is already running",
      "  labrys hunt staging.yaml --for 1h",
      "",
      "  # Test your solution to the MIT Raft lab",
      "  labrys hunt ~/6.5840",
      "",
      "  # Test your own system",
      "  labrys hunt mystore.yaml --nodes 3 --for 10m"
    })
public final class HuntCommand implements Callable<Integer> {

  private static final Duration SIMULATED_LIMIT = Duration.ofMinutes(1);
  private static final Duration REAL_LIMIT = Duration.ofMinutes(5);
  private static final Duration MAX_CLEANUP_RESERVE = Duration.ofSeconds(10);

  /// Shrinking takes at most one of this many parts of a hunt.
  private static final int PARTS = 5;

  private final Terminal terminal;

  @Parameters(
      arity = "0..1",
      paramLabel = "SYSTEM",
      description = ClusterOptions.SYSTEM + " Default: " + SystemUnderTest.DEFAULT + ".")
  private @Nullable String system;

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = DurationArgument.class,
      description =
          "Total time limit, including shrinking. A run that is cut short counts only if"
              + " it found a violation. Default: 1m in simulation, otherwise 5m.")
  private @Nullable Duration limit;

  @Option(
      names = "--runs",
      paramLabel = "N",
      converter = CountArgument.class,
      description = "Stop after this many runs. Default: no limit.")
  private @Nullable Long runs;

  @Option(
      names = {"-p", "--parallel"},
      paramLabel = "N",
      description =
          "Max number of concurrent runs. More real clusters than CPUs run only while the CPUs are"
              + " partly idle. Default: one per CPU in simulation; otherwise three, at most 8 in"
              + " all.")
  private @Nullable Integer parallel;

  @Option(
      names = {"-s", "--seed"},
      paramLabel = "SEED",
      description =
          "Seed from which the seeds of all runs are derived. Default: a random seed,"
              + " which is printed.")
  private @Nullable Long seed;

  @Option(
      names = "--scenario",
      paramLabel = "NAME",
      split = ",",
      description = "Draw runs only from these scenarios. Default: all that apply to the system.")
  private List<String> scenarios = new ArrayList<>();

  @Option(
      names = "--fail-fast",
      description = "Stop at the first new violation, and then shrink it.")
  private boolean failFast;

  @Option(names = "--no-shrink", description = "Spend all the time on the search.")
  private boolean noShrink;

  @Option(
      names = "--coverage",
      description = "Report which lines of a simulated library ran, with its language's own tool.")
  private boolean coverage;

  @Mixin private KnownOptions knownOptions = new KnownOptions();

  @Option(
      names = {"-o", "--out"},
      paramLabel = "DIR",
      defaultValue = "runs",
      description = "Directory in which to save failing runs and the summary. Default: runs.")
  private String out = "runs";

  @ArgGroup(validate = false, heading = "%nCluster:%n")
  private ClusterOptions cluster = new ClusterOptions();

  public HuntCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  /// Appends the table of scenarios to the help.
  @Spec
  void describeScenarios(CommandSpec spec) {
    List<String> lines = new ArrayList<>(List.of(spec.usageMessage().description()));
    lines.addAll(List.of("", "Scenarios:"));
    Scenarios.ALL.forEach(each -> lines.add("  %-19s %s".formatted(each, each.description())));
    spec.usageMessage().description(lines.toArray(String[]::new));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Experiment.ClusterPlan plan =
        cluster.plan(terminal, system, SystemUnderTest::fastestDeployment);
    List<KnownFinding> reported =
        plan.tested().reportedFindings().stream().map(KnownFinding::parse).toList();
    List<KnownFinding> known = knownOptions.read(terminal, reported);
    return hunt(swarmWithFallback(coverage ? withCoverage(plan) : plan, known), known, reported);
  }

  /// Uses processes if a server can't be simulated here, unless the user has chosen the deployment.
  private Swarm swarmWithFallback(Experiment.ClusterPlan plan, List<KnownFinding> known)
      throws IOException {
    try {
      return swarm(plan, known);
    } catch (NotSimulatedException e) {
      if (cluster.hasDeployment()) {
        throw CommandFailure.unavailable(Diagnosis.messageOf(e));
      }
      terminal.warn(
          "labrys: hunting on real processes, which is much slower, because %s can't be simulated: %s%n"
              .formatted(plan.system(), Objects.requireNonNull(e.getCause()).getMessage()));
      return swarm(plan.with(Deployment.PROCESSES), known);
    }
  }

  private static Experiment.ClusterPlan withCoverage(Experiment.ClusterPlan plan) {
    if (plan.simulated().filter(SimulatedSystem::supportsCoverage).isEmpty()) {
      throw CommandFailure.usage(
          "can't measure the coverage of %s: it must be simulated, and have a system file with the field 'coverage'"
              .formatted(plan.system()));
    }
    List<String> settings = new ArrayList<>(plan.settings());
    settings.add(SimulatedSystem.COVERAGE_SETTING + "=true");
    return plan.with(plan.nodes(), settings);
  }

  private int hunt(Swarm swarm, List<KnownFinding> known, List<KnownFinding> reported)
      throws IOException, InterruptedException {
    Experiment.ClusterPlan plan = swarm.cluster();
    boolean isSimulated = plan.deployment() == Deployment.SIMULATION;
    int parallelism = Hunt.parallel(plan, parallel);
    long number = seed == null ? Seed.random().number() : seed;
    Trials trials = new Trials(terminal.folder(out), Registry.ofUser(), parallelism);

    Duration time = Objects.requireNonNullElse(limit, isSimulated ? SIMULATED_LIMIT : REAL_LIMIT);
    Duration cleanup =
        isSimulated
            ? Duration.ZERO
            : Collections.min(List.of(time.dividedBy(10), MAX_CLEANUP_RESERVE));
    long deadlineNanos = System.nanoTime() + time.minus(cleanup).toNanos();
    Hunt hunt =
        new Hunt(
            swarm,
            trials,
            new Seed(number),
            runs == null ? Long.MAX_VALUE : runs,
            deadlineNanos,
            failFast);
    hunt.labelWith(reported);

    try (Closeable _ = terminal.stopOnInterrupt(trials::stop);
        Closeable _ = trials.stopAt(deadlineNanos)) {
      terminal.warn(
          "labrys: hunting for violations in %s %s for %s, seed %d%n"
              .formatted(
                  plan.system(),
                  RunText.place(plan.deploymentText()),
                  Seconds.format(time.toNanos(), 1),
                  number));
      HuntFindings findings = new HuntFindings(terminal, trials);
      long maxShrinkingNanos = noShrink || !plan.isDeterministic() ? 0 : time.toNanos() / PARTS;
      Hunt.State state = search(hunt, parallelism, findings, deadlineNanos, maxShrinkingNanos);
      terminal.print(HuntText.summary(state, known, findings.folders()));
      printCaveats(swarm, state, reported);
      if (state.runs() == 0
          && state.problems().isEmpty()
          && System.nanoTime() - deadlineNanos >= 0) {
        terminal.warn("labrys: no run finished within the time limit; increase --for\n");
      }
      terminal.print(HuntText.inconclusiveGroups(terminal, trials, state));
      terminal.print(HuntText.scenarios(state, swarm.inapplicable()));
      if (isSimulated && state.runs() > 0) {
        terminal.print(
            HuntText.situations(state.coverage(), plan.simulated().orElseThrow().features()));
        new HuntReport(swarm, number, state, findings.folders())
            .write(terminal, terminal.folder(out), coverage);
      }
      return ExitCode.of(state.verdict()).code();
    }
  }

  private void printCaveats(Swarm swarm, Hunt.State state, List<KnownFinding> reported)
      throws IOException {
    Experiment.ClusterPlan plan = swarm.cluster();
    if (state.known().stream()
        .anyMatch(found -> found.known().filter(reported::contains).isPresent())) {
      terminal.print(
          "  entries match symptoms, so they also hide a new bug that has the same ones\n");
    }
    swarm.exclusions().forEach(text -> terminal.print("  " + text + "\n"));
    if (plan.deployment() == Deployment.SIMULATION && !plan.isDeterministic()) {
      terminal.print("  " + Feature.INEXACT_REPLAY + "\n");
    }
  }

  private Swarm swarm(Experiment.ClusterPlan plan, List<KnownFinding> known) throws IOException {
    List<Scenario> selected = scenarios.stream().map(Scenarios::named).toList();
    terminal.warn(HuntText.sources(plan));
    Swarm swarm = Swarm.of(plan, cluster.chosenNodes(), plan.label(cluster.settings()), known);
    return selected.isEmpty() ? swarm : swarm.only(selected);
  }

  /// Searches until only the time for shrinking the findings is left, and then shrinks them.
  private Hunt.State search(
      Hunt hunt, int parallelism, HuntFindings findings, long deadlineNanos, long maxShrinkingNanos)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    LongSupplier reserve = () -> Math.min(maxShrinkingNanos, findings.shrinkingNanos());
    Hunt.State state =
        new HuntScreen(terminal, hunt)
            .watch(
                parallelism,
                finding -> {
                  findings.show(finding);
                  hunt.endAt(deadlineNanos - reserve.getAsLong());
                });
    long now = System.nanoTime();
    long budgetNanos = Math.min(reserve.getAsLong(), deadlineNanos - now);
    // With --runs, the search may end long before the time limit.
    findings.finish(
        state, failFast ? budgetNanos : Math.min(budgetNanos, (now - startNanos) / (PARTS - 1)));
    return state;
  }
}
