package dev.labrys.tools.bench;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.cli.terminal.DeploymentArgument;
import dev.labrys.harness.cli.terminal.DurationArgument;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.raft.mutant.Mutant;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Measures which planted bugs a hunt finds, and how quickly.
@Command(
    name = "mutants",
    mixinStandardHelpOptions = true,
    header = "Measure which planted bugs 'labrys hunt' finds, and how quickly.",
    description = {
      "Enables each planted bug of labrys-raft in turn, hunts until it is found, and prints a"
          + " Markdown table. The last table lists correct variants; the exit code is 1 if one of"
          + " them is reported.",
      "",
      "To repeat a simulated hunt, run 'labrys hunt --set mutant=NAME --fail-fast --seed SEED'."
    })
final class MutantsRun implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      arity = "0..*",
      paramLabel = "NAME",
      description = "Planted bugs to hunt for; see --list. Default: all.")
  private List<String> names = List.of();

  @Option(
      names = "--system",
      paramLabel = "NAME",
      defaultValue = SystemUnderTest.DEFAULT,
      description = "System with the setting 'mutant'. Default: labrys-raft.")
  private String system = SystemUnderTest.DEFAULT;

  @Option(
      names = "--deploy",
      paramLabel = "KIND",
      converter = DeploymentArgument.class,
      defaultValue = "simulation",
      description =
          "How to run the nodes: simulation, processes or containers. Default: simulation.")
  private Deployment deployment = Deployment.SIMULATION;

  @Option(
      names = "--time",
      paramLabel = "TIME",
      converter = DurationArgument.class,
      defaultValue = "30s",
      description = "Time limit per hunt. Default: 30s.")
  private Duration time = Duration.ofSeconds(30);

  @Option(
      names = "--repeat",
      paramLabel = "N",
      defaultValue = "3",
      description = "Number of hunts per bug; the median is reported. Default: 3.")
  private int repeat = 3;

  @Option(
      names = "--results",
      paramLabel = "FILE",
      description =
          "Append the result of each hunt to this file, with the commit. Hunts that it already has"
              + " for this commit are not repeated.")
  private @Nullable Path results;

  @Option(names = "--list", description = "List the planted bugs, then exit.")
  private boolean list;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Bench.requirePositive("--repeat", repeat);
    PrintWriter out = spec.commandLine().getOut();
    List<Mutant> mutants = mutants();
    if (list) {
      mutants.forEach(listed ->
          out.print(
              "%-28s %s%s%n"
                  .formatted(
                      listed.name(),
                      listed.description(),
                      listed.isCorrect() ? " (correct)" : "")));
      out.flush();
      return Bench.SUCCESS;
    }
    HuntLog log = new HuntLog(Optional.ofNullable(results));
    ClusterPlan cluster = new ClusterPlan(system, deployment, 5, Settings.NONE);

    Set<Mutant.Kind> printedKinds = EnumSet.noneOf(Mutant.Kind.class);
    boolean isFalseAlarm = false;
    for (Mutant mutant : mutants) {
      if (printedKinds.add(mutant.kind())) {
        out.print(MutantTrial.heading(mutant.kind()));
      }
      MutantTrial result = MutantTrial.of(mutant, cluster, time, repeat, log);

      out.print(result.row());
      out.flush();
      isFalseAlarm |= result.isFalseAlarm();
    }
    return isFalseAlarm ? Bench.FAILURE : Bench.SUCCESS;
  }

  private List<Mutant> mutants() {
    return names.isEmpty()
        ? Mutant.all()
        : names.stream().map(Mutant::named).sorted(Comparator.comparing(Mutant::kind)).toList();
  }
}
