package dev.labrys.cli.run;

import dev.labrys.checker.finding.Violation;
import dev.labrys.cli.output.RunText;
import dev.labrys.cli.terminal.CountArgument;
import dev.labrys.cli.terminal.DurationArgument;
import dev.labrys.cli.terminal.ExitCode;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.SystemUnderTest;
import dev.labrys.cluster.process.Registry;
import dev.labrys.experiment.Run;
import dev.labrys.experiment.Trial;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.history.Seed;
import dev.labrys.hunt.Hunt;
import dev.labrys.hunt.Reproduction;
import dev.labrys.hunt.Shrinker;
import dev.labrys.hunt.Trials;
import dev.labrys.record.node.Feature;
import dev.labrys.report.Seconds;
import dev.labrys.scenario.Scenario;
import dev.labrys.scenario.Scenarios;
import dev.labrys.scenario.Swarm;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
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
      "Simulated systems run in virtual time, and their violations are automatically shrunk"
          + " to a minimal reproduction. Other systems run in real time; use"
          + " 'labrys shrink FOLDER' to shrink their violations."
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
      "  labrys hunt --cluster staging.yaml --for 1h",
      "",
      "  # Test your solution to the MIT Raft lab",
      "  labrys hunt ~/6.5840",
      "",
      "  # Test your own system",
      "  labrys hunt mystore.yaml --nodes 3 --for 10m"
    })
public final class HuntCommand implements Callable<Integer> {

  private static final int INEXACT_REPEATS = 10;

  private static final Duration SIMULATED_LIMIT = Duration.ofMinutes(1);
  private static final Duration REAL_LIMIT = Duration.ofMinutes(5);
  private static final Duration MAX_CLEANUP_RESERVE = Duration.ofSeconds(10);
  private static final Duration MAX_SHRINKING_TIME = Duration.ofMinutes(2);

  /// A finding is shrunk for as long as the hunt has taken so far, but at least for this time.
  private static final Duration SHRINKING_TIME = Duration.ofSeconds(20);

  private final Terminal terminal;

  /// The folders of the findings that have been printed.
  private final Map<Violation.Id, Path> saved = new HashMap<>();

  private int findings;

  @Parameters(
      arity = "0..1",
      paramLabel = "SYSTEM",
      description = "System name, system file, or directory of the MIT labs. Default: labrys-raft.")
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

  @Option(names = "--fail-fast", description = "Stop at the first violation.")
  private boolean failFast;

  @Option(
      names = {"-o", "--out"},
      paramLabel = "DIR",
      defaultValue = "runs",
      description = "Directory in which to save failing runs. Default: runs.")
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
    Experiment.ClusterPlan plan = plan();
    boolean isSimulated = plan.deployment() == Deployment.SIMULATION;
    int parallelism = Hunt.parallel(plan, parallel);
    long number = seed == null ? Seed.random().number() : seed;
    Trials trials = new Trials(terminal.folder(out), Registry.ofUser(), parallelism);
    Swarm swarm = swarm(plan);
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

    CountDownLatch done = new CountDownLatch(1);
    terminal.onInterrupt(trials::stop, done);
    try (Closeable _ = trials.stopAt(deadlineNanos)) {
      terminal.warn(
          "labrys: hunting for violations in %s %s for %s, seed %d%n"
              .formatted(
                  plan.system(),
                  RunText.place(plan.deploymentText()),
                  Seconds.format(time.toNanos(), 1),
                  number));
      long startNanos = System.nanoTime();
      Hunt.State state =
          new HuntScreen(terminal, hunt)
              .watch(parallelism, finding -> show(finding, trials, startNanos, deadlineNanos));
      terminal.print(HuntText.summary(state, saved));
      swarm.exclusions().forEach(text -> terminal.print("  " + text + "\n"));
      if (isSimulated && !plan.isDeterministic()) {
        terminal.print("  " + Feature.INEXACT_REPLAY + "\n");
      }
      if (state.runs() == 0
          && state.problems().isEmpty()
          && System.nanoTime() - deadlineNanos >= 0) {
        terminal.warn("labrys: no run finished within the time limit; increase --for\n");
      }
      terminal.print(HuntText.inconclusiveGroups(terminal, trials, state));
      terminal.print(HuntText.scenarios(state, swarm.inapplicable()));

      return ExitCode.of(state.verdict()).code();
    } finally {
      done.countDown();
    }
  }

  private Experiment.ClusterPlan plan() throws IOException {
    Experiment.ClusterPlan plan =
        cluster.plan(terminal, system, SystemUnderTest::fastestDeployment);
    plan.check();
    return plan;
  }

  private Swarm swarm(Experiment.ClusterPlan plan) throws IOException {
    List<Scenario> selected = scenarios.stream().map(Scenarios::named).toList();
    Swarm swarm = new Swarm(plan, cluster.chosenNodes(), Run.capabilities(plan));
    return selected.isEmpty() ? swarm : swarm.only(selected);
  }

  private void show(Hunt.Found finding, Trials trials, long startNanos, long deadlineNanos)
      throws IOException {
    long now = System.nanoTime();
    Experiment experiment = finding.experiment();
    Violation.Id id = finding.violation().id();
    terminal.print(HuntText.heading(++findings, finding, Duration.ofNanos(now - startNanos)));
    if (experiment.cluster().isDeterministic()) {
      long wanted =
          Math.clamp(now - startNanos, SHRINKING_TIME.toNanos(), MAX_SHRINKING_TIME.toNanos());
      // Half of the remaining time is left for other findings.
      long available = (deadlineNanos - now) / (failFast ? 1 : 2);
      Shrinker shrinker =
          new Shrinker(trials, experiment, Trial.of(experiment), id)
              .within(Duration.ofNanos(Math.min(wanted, available)));
      experiment = new Shrinking(terminal, trials).shrink(shrinker).orElse(experiment);
    } else if (experiment.cluster().deployment() == Deployment.SIMULATION) {
      int count = trials.repeat(experiment, id, INEXACT_REPEATS);
      terminal.print(
          "   its seed repeated it in %d of %d runs%n".formatted(count, INEXACT_REPEATS));
      if (count == 0) {
        terminal.print("   " + finding.violation().evidence() + "\n");
        return;
      }
    }
    Reproduction reproduction = Reproduction.write(trials, experiment, finding.violation());
    saved.put(id, terminal.displayPath(reproduction.folder().path()));
    terminal.print(HuntText.of(terminal, reproduction) + "\n");
  }
}
