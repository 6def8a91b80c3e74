package dev.labrys.harness.cli.run;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.ClusterSelection;
import dev.labrys.harness.systemfile.SystemUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The cluster options of `labrys run`, `hunt` and `repro`.
final class ClusterArguments {
  /// The help of the argument that selects what to test.
  static final String SYSTEM =
      "What to test: a name from 'labrys systems', a system file, the cluster file of a running"
          + " cluster, or a directory of the MIT labs.";

  @Option(
      names = "--deploy",
      paramLabel = "KIND",
      description =
          "How to run the nodes: processes, containers or simulation. Default: containers if"
              + " there is an image, else processes if possible; 'labrys hunt' prefers"
              + " simulation, except for binaries and your own servers.")
  private String deployment = "";

  @Option(
      names = "--image",
      paramLabel = "NAME",
      description =
          "Container image for the nodes, pulled if it is not present, or the path of a Dockerfile,"
              + " starting with . or /. Default: the image in the system file, or locally installed"
              + " programs.")
  private String image = "";

  @Option(
      names = "--hosts",
      paramLabel = "HOSTS",
      description =
          "Start the nodes on these machines, through SSH, as in n1,n2,admin@n3. Labrys copies the"
              + " program there, and removes everything afterward. See"
              + " docs/how-to/own-machines.md.")
  private String hosts = "";

  @Option(
      names = {"-n", "--nodes"},
      paramLabel = "N",
      description =
          "Number of nodes. Default: one for each of --hosts, or else "
              + ClusterSelection.DEFAULT_NODES
              + ", or "
              + SleepStallCommand.DEFAULT_NODES
              + " for 'labrys repro'; 'labrys hunt' varies it.")
  private String nodes = "";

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
      description =
          "How to inject network faults between real nodes. 'proxies' uses the embedded proxy."
              + " 'toxiproxy' or 'toxiproxy:IMAGE' starts Shopify's Toxiproxy in a container, and a"
              + " URL such as http://127.0.0.1:8474 selects a local one. 'kernel' drops packets,"
              + " and requires root. Default: toxiproxy for containers and otherwise proxies, where"
              + " possible.")
  private String links = "";

  @Option(
      names = "--java",
      paramLabel = "FILE",
      description =
          "A Java file with your own workloads, client or faults, which Labrys compiles. They"
              + " become the default. See docs/how-to/own-test.md.")
  private List<String> java = List.of();

  boolean hasDeployment() {
    return !deployment.isEmpty();
  }

  Settings settings() {
    return Settings.parse(settings);
  }

  /// Returns the number of nodes if it was given.
  OptionalInt chosenNodes() {
    return selection(null, Path.of("")).nodes();
  }

  /// @param argument the [#SYSTEM], if it was given
  /// @param defaultDeployment the deployment to use if `--deploy` is absent
  /// @throws InvalidInputException if the options are invalid
  ClusterPlan plan(
      Terminal terminal,
      @Nullable String argument,
      Function<SystemUnderTest, Deployment> defaultDeployment)
      throws IOException {
    return selection(argument, terminal.path("")).plan(defaultDeployment);
  }

  ClusterSelection selection(@Nullable String argument, Path directory) {
    String system = argument == null ? SystemUnderTest.DEFAULT : argument;
    return ClusterSelection.parse(
        Map.of(
            "system",
            system,
            "deploy",
            deployment,
            "nodes",
            nodes,
            "links",
            links,
            "image",
            image,
            "hosts",
            hosts),
        Map.of("set", settings, "java", java),
        directory);
  }
}
