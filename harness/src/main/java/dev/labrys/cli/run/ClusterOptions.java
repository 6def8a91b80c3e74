package dev.labrys.cli.run;

import dev.labrys.cli.terminal.CommandFailure;
import dev.labrys.cli.terminal.DeploymentArgument;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.SystemUnderTest;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.running.ClusterFile;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.LinkPlan;
import dev.labrys.experiment.spec.SourcePaths;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The cluster options of `labrys run`, `hunt` and `repro`.
final class ClusterOptions {
  private static final int DEFAULT_NODES = 5;

  @Option(
      names = "--cluster",
      paramLabel = "FILE",
      description =
          "Test the running cluster described in FILE instead of starting one. Cannot be combined"
              + " with other cluster options except --set. See docs/how-to/existing-cluster.md.")
  private @Nullable String running;

  @Option(
      names = "--system",
      paramLabel = "NAME",
      completionCandidates = SystemNames.class,
      description =
          "System to test: one of ${COMPLETION-CANDIDATES}, or the path to a YAML system"
              + " file (see docs/tutorials/server.md). Default: "
              + SystemUnderTest.DEFAULT
              + ".")
  private @Nullable String system;

  @Option(
      names = "--deploy",
      paramLabel = "KIND",
      converter = DeploymentArgument.class,
      description =
          "How to run the nodes: processes, containers or simulation. Default: processes if the"
              + " system supports them, but 'labrys hunt' prefers simulation.")
  private @Nullable Deployment deployment;

  @Option(
      names = "--image",
      paramLabel = "NAME",
      description =
          "Container image for the nodes, pulled if it is not present, or the path of a Dockerfile,"
              + " starting with . or /. Default: the image in the system file, or locally installed"
              + " programs.")
  private String image = "";

  @Option(
      names = {"-n", "--nodes"},
      paramLabel = "N",
      description =
          "Number of nodes. Default: 5, or 3 for 'labrys repro'; 'labrys hunt' varies it.")
  private @Nullable Integer nodes;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description =
          "Set an option of the system under test. May be repeated. 'labrys run --list' shows the"
              + " options of labrys-raft; etcd accepts reads=local and its own flags; a system file"
              + " defines its options under 'settings'. In a hunt, KEY=A,B restricts a varied"
              + " option to those values.")
  private List<String> settings = List.of();

  @Option(
      names = "--bin",
      paramLabel = "COMMAND",
      description =
          "Command that starts a Maelstrom node, or path to an etcd binary. Shorthand for"
              + " --set bin=COMMAND.")
  private @Nullable String command;

  @Option(
      names = "--through",
      paramLabel = "PART",
      description =
          "Last part of the MIT Raft lab to test: 3A, 3B, 3C or 3D. Default: the last one that the"
              + " source implements.")
  private @Nullable String through;

  @Option(
      names = "--links",
      paramLabel = "KIND",
      description =
          "How to inject network faults: 'proxies' uses TCP proxies; 'kernel' drops"
              + " packets on the bridge between the nodes, runs processes in network namespaces,"
              + " and requires root. Default: proxies.")
  private LinkMechanism mechanism = LinkMechanism.PROXIES;

  @Option(
      names = "--toxiproxy",
      paramLabel = "URL",
      converter = LinksArgument.class,
      description =
          "Use an external Toxiproxy server for traffic between nodes: the URL of a local"
              + " server, such as http://127.0.0.1:8474, or 'container' or 'container:IMAGE' to"
              + " start one in a container. Default: the embedded proxy.")
  private @Nullable LinkPlan toxiproxy;

  /// @throws InvalidInputException if the options are invalid
  Experiment.ClusterPlan plan(Terminal terminal) throws IOException {
    return plan(terminal, null, SystemUnderTest::defaultDeployment);
  }

  private Experiment.ClusterPlan runningPlan(Terminal terminal, String file, boolean hasSystem)
      throws IOException {
    if (hasSystem
        || command != null
        || through != null
        || deployment != null
        || nodes != null
        || !linkPlan().equals(LinkPlan.EMBEDDED)
        || !image.isEmpty()) {
      throw CommandFailure.usage(
          "--cluster cannot be combined with other cluster options, except --set");
    }
    return Experiment.ClusterPlan.of(ClusterFile.read(terminal.path(file)), settings);
  }

  String system() {
    return system == null ? SystemUnderTest.DEFAULT : system;
  }

  boolean hasDeployment() {
    return deployment != null;
  }

  /// Returns whether an option names the system.
  boolean hasSystem() {
    return system != null || running != null;
  }

  List<String> settings() {
    return settings;
  }

  /// Returns the number of nodes if it was given.
  OptionalInt chosenNodes() {
    return nodes == null ? OptionalInt.empty() : OptionalInt.of(nodes);
  }

  /// @param argument the system name or system file, if it was given as an argument
  /// @param defaultDeployment the deployment to use if `--deploy` is absent
  /// @throws InvalidInputException if the options are invalid
  Experiment.ClusterPlan plan(
      Terminal terminal,
      @Nullable String argument,
      Function<SystemUnderTest, Deployment> defaultDeployment)
      throws IOException {
    if (running != null) {
      return runningPlan(terminal, running, argument != null || system != null);
    }
    String name = argument == null ? system() : argument;
    List<String> all = new ArrayList<>(SourcePaths.resolve(settings, terminal.path("")));
    if (command != null) {
      all.add("bin=" + command);
    }
    if (through != null) {
      all.add("through=" + through);
    }
    return new Experiment.ClusterPlan(
            terminal.system(name),
            deployment == null
                ? defaultDeployment.apply(SystemUnderTest.named(terminal.system(name)))
                : deployment,
            nodes == null ? DEFAULT_NODES : nodes,
            all,
            linkPlan(),
            ImageRecipe.resolve(image, terminal.path(".")))
        .withCompatibleLinks();
  }

  private LinkPlan linkPlan() {
    return switch (mechanism) {
      case PROXIES -> toxiproxy == null ? LinkPlan.EMBEDDED : toxiproxy;
      case KERNEL -> {
        if (toxiproxy != null) {
          throw CommandFailure.usage("--toxiproxy cannot be combined with --links kernel");
        }
        yield new LinkPlan.Kernel();
      }
    };
  }

  private static final class SystemNames implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return SystemUnderTest.all().stream().map(SystemUnderTest::name).iterator();
    }
  }

  /// The mechanism that cuts links between nodes.
  private enum LinkMechanism {
    PROXIES,
    KERNEL
  }

  private static final class LinksArgument implements ITypeConverter<LinkPlan> {
    @Override
    public LinkPlan convert(String text) {
      try {
        return LinkPlan.toxiproxy(text);
      } catch (InvalidInputException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }
}
