package dev.labrys.harness.cli.run;

import dev.labrys.harness.api.HuntRequest;
import dev.labrys.harness.cli.output.CampaignScreen;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.RealDriver;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.harness.search.scenario.Scenarios;
import dev.labrys.harness.systemfile.SystemUnderTest;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `labrys hunt`: searches for violations with randomized runs.
@Command(
    name = "hunt",
    header = "Search for violations with many randomized runs.",
    descriptionHeading = "%n",
    description = {
      "Each run has one of the scenarios below, and a random cluster size, workload, settings"
          + " and timing of faults. Only faults that a correct Raft implementation must"
          + " tolerate are injected. Each kind of violation is printed when it is first found; the"
          + " summary says how many runs showed it.",
      "",
      "The results are also written as JSON, JUnit XML and Markdown, and to the job summary in"
          + " GitHub Actions. See docs/reference/results.md.",
      "",
      "Simulated systems run in virtual time, and their findings are shrunk within the time"
          + " limit. Other systems run in real time; use 'labrys"
          + " shrink' for their findings."
    },
    parameterListHeading = "%nArguments:%n",
    optionListHeading = "%nOptions:%n",
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Test the built-in Raft implementation for one minute",
      "  labrys hunt --time 1m",
      "",
      "  # Find a planted bug in the built-in implementation",
      "  labrys hunt --set mutant=commits-old-terms",
      "",
      "  # In a pull request: the same 500 runs every time",
      "  labrys hunt labrys/labrys.yaml --seed 1 --runs 500",
      "",
      "  # Look past the known bugs of a library, in your working tree",
      "  labrys hunt hashicorp-raft --set library=../raft --set fixes=all",
      "",
      "  # Test the current etcd",
      "  labrys hunt etcd --time 1h",
      "",
      "  # Only depose leaders",
      "  labrys hunt etcd --scenario failover,stale-leader",
      "",
      "  # Test a cluster that is already running",
      "  labrys hunt staging.yaml --time 1h",
      "",
      "  # Test your solution to the MIT Raft lab",
      "  labrys hunt ~/6.5840",
      "",
      "  # Test your own system",
      "  labrys hunt mystore.yaml --nodes 3 --time 10m"
    })
public final class HuntCommand implements Callable<Integer> {

  /// The options that don't affect what any run does.
  private static final Set<String> CONTROL_OPTIONS =
      Set.of(
          "--time",
          "--runs",
          "--seed",
          "--shard",
          "--only",
          "--parallel",
          "--fail-fast",
          "--no-shrink",
          "--coverage",
          "--out",
          "--verbose");

  private final Terminal terminal;
  private final Drivers drivers;

  @Parameters(
      arity = "0..1",
      paramLabel = "SYSTEM",
      description = ClusterArguments.SYSTEM + " Default: " + SystemUnderTest.DEFAULT + ".")
  private @Nullable String system;

  @Mixin private HuntBudgetOptions budget = new HuntBudgetOptions();

  @Spec private CommandSpec command = CommandSpec.create();

  @Option(
      names = {"-p", "--parallel"},
      paramLabel = "N",
      description =
          "Number of concurrent runs. Default: one per CPU in simulation; otherwise as many as"
              + " the idle CPUs allow, up to "
              + RealDriver.CLUSTERS_PER_CPU
              + " per CPU and "
              + RealDriver.MAX_CLUSTERS
              + " in all; one on a running cluster.")
  private @Nullable Integer parallel;

  @Option(
      names = "--scenario",
      paramLabel = "NAME",
      split = ",",
      description = "Draw runs only from these scenarios. Default: all that apply to the system.")
  private List<String> scenarios = new ArrayList<>();

  @Option(
      names = {"-w", "--workload"},
      paramLabel = "NAME",
      description =
          "Draw runs only with this workload. May be repeated. Default: those of --java, or else"
              + " the ones that suit the system.")
  private List<String> workloads = new ArrayList<>();

  @Option(
      names = "--fail-fast",
      description =
          "Start no further run after the first new violation. A simulated one is then shrunk.")
  private boolean failFast;

  @Option(
      names = "--no-shrink",
      hidden = true,
      description = "Spend all the time on the search: no shrinking, and no hints.")
  private boolean noShrink;

  @Option(
      names = "--coverage",
      description = "Report which lines of a simulated library ran, with its language's own tool.")
  private boolean coverage;

  @Mixin private KnownFindingOptions knownOptions = new KnownFindingOptions();

  @Option(
      names = {"-o", "--out"},
      paramLabel = "DIR",
      defaultValue = "runs",
      description =
          "Directory in which to save failing runs and the summary. Default: ${DEFAULT-VALUE}.")
  private String out = "runs";

  @ArgGroup(validate = false, order = 1, heading = "%nCluster:%n")
  private ClusterArguments cluster = new ClusterArguments();

  private final SettingOptions settings = new SettingOptions();

  public HuntCommand(Terminal terminal, Drivers drivers) {
    this.terminal = terminal;
    this.drivers = drivers;
  }

  /// Adds the options of the settings, and appends the table of scenarios to the help.
  @Spec
  void complete(CommandSpec spec) {
    settings.addSharedTo(
        spec, "%nBound and load (default: from the system file, or drawn for each run):%n");
    List<String> lines = new ArrayList<>(List.of(spec.usageMessage().description()));
    lines.addAll(List.of("", "Scenarios:"));
    Scenarios.ALL.forEach(each -> lines.add("  %-19s  %s".formatted(each, each.description())));
    spec.usageMessage().description(lines.toArray(String[]::new));
  }

  @Override
  public Integer call() throws IOException {
    Set<HuntRequest.Option> options = EnumSet.noneOf(HuntRequest.Option.class);
    if (failFast) {
      options.add(HuntRequest.Option.FAIL_FAST);
    }
    if (noShrink) {
      options.add(HuntRequest.Option.NO_SHRINKING);
    }
    if (coverage) {
      options.add(HuntRequest.Option.COVERAGE);
    }
    HuntRequest request =
        new HuntRequest(
            cluster.selection(system, terminal.path("")),
            settings.values(),
            budget.budget(),
            scenarios,
            workloads,
            knownOptions.read(terminal),
            options,
            Optional.ofNullable(parallel),
            terminal.folder(out),
            arguments());
    CampaignScreen screen = new CampaignScreen(terminal);
    ScenarioSwarm swarm = request.prepare(drivers, screen);
    Deadline stop = Deadline.none();
    try (Closeable _ = terminal.stopOnInterrupt(stop::interrupt)) {
      return screen.conclude(request.perform(swarm, drivers, screen, stop));
    }
  }

  /// Returns the arguments that affect what the runs do.
  private List<String> arguments() {
    List<String> arguments = new ArrayList<>(Stream.ofNullable(system).toList());
    for (OptionSpec option : command.options()) {
      if (!CONTROL_OPTIONS.contains(option.longestName())) {
        option
            .originalStringValues()
            .forEach(value -> arguments.addAll(List.of(option.longestName(), value)));
      }
    }
    return arguments;
  }
}
