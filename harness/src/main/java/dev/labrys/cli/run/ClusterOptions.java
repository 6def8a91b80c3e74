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
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The cluster options of `labrys run`, `hunt` and `repro`.
final class ClusterOptions {
  /// The help of the argument that selects what to test.
  static final String SYSTEM =
      "What to test: a name from 'labrys systems', a system file, the cluster file of a running"
          + " cluster, or a directory of the MIT labs.";

  private static final int DEFAULT_NODES = 5;

  @Option(
      names = "--deploy",
      paramLabel = "KIND",
      converter = DeploymentArgument.class,
      description =
          "How to run the nodes: processes, containers or simulation. Default: containers if the"
              + " system file has an image, else processes if possible; 'labrys hunt' prefers"
              + " simulation, except for your own Java server.")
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
          "Number of nodes. Default: "
              + DEFAULT_NODES
              + ", or "
              + SleepStallCommand.DEFAULT_NODES
              + " for 'labrys repro'; 'labrys hunt' varies it.")
  private @Nullable Integer nodes;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description =
          "Change a setting of the system; 'labrys run SYSTEM --list' shows them. May be"
              + " repeated. In a hunt, KEY=A,B restricts a varied setting to those values.")
  private List<String> settings = List.of();

  @Option(
      names = "--links",
      paramLabel = "KIND",
      converter = LinksArgument.class,
      description =
          "How to inject network faults between real nodes. 'proxies' uses the built-in Toxiproxy."
              + " 'toxiproxy' or 'toxiproxy:IMAGE' starts the original in a container, and a URL"
              + " such as http://127.0.0.1:8474 selects a local server. 'kernel' drops packets, and"
              + " requires root. Default: proxies, if the system's addresses allow it.")
  private LinkPlan links = LinkPlan.EMBEDDED;

  boolean hasDeployment() {
    return deployment != null;
  }

  List<String> settings() {
    return settings;
  }

  /// Returns the number of nodes if it was given.
  OptionalInt chosenNodes() {
    return nodes == null ? OptionalInt.empty() : OptionalInt.of(nodes);
  }

  /// @param argument the [#SYSTEM], if it was given
  /// @param defaultDeployment the deployment to use if `--deploy` is absent
  /// @throws InvalidInputException if the options are invalid
  Experiment.ClusterPlan plan(
      Terminal terminal,
      @Nullable String argument,
      Function<SystemUnderTest, Deployment> defaultDeployment)
      throws IOException {
    String name = argument == null ? SystemUnderTest.DEFAULT : argument;
    if (terminal.isClusterFile(name)) {
      if (deployment != null
          || nodes != null
          || !links.equals(LinkPlan.EMBEDDED)
          || !image.isEmpty()) {
        throw CommandFailure.usage(
            name + " describes a running cluster: omit --deploy, --nodes, --links and --image");
      }
      return Experiment.ClusterPlan.of(ClusterFile.read(terminal.path(name)), settings);
    }

    return new Experiment.ClusterPlan(
            terminal.system(name),
            deployment == null
                ? defaultDeployment.apply(SystemUnderTest.named(terminal.system(name)))
                : deployment,
            nodes == null ? DEFAULT_NODES : nodes,
            SourcePaths.resolve(settings, terminal.path("")),
            links,
            ImageRecipe.resolve(image, terminal.path(".")))
        .withCompatibleLinks();
  }

  private static final class LinksArgument implements ITypeConverter<LinkPlan> {
    @Override
    public LinkPlan convert(String text) {
      try {
        return LinkPlan.parse(text);
      } catch (InvalidInputException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }
}
