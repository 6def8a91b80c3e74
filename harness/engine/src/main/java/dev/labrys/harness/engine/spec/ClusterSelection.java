package dev.labrys.harness.engine.spec;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.container.ComposeSpec;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.cluster.kubernetes.Pods;
import dev.labrys.cluster.process.RemoteHost;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.harness.systemfile.Systems;
import dev.labrys.harness.systemfile.artifacts.UserJavaCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// A cluster as a user selects it: on the command line or in a suite.
///
/// @param directory the base of relative paths
/// @param system a built-in system, or the path of a system file, a cluster file or the MIT labs
/// @param settings the settings as the user wrote them
public record ClusterSelection(
    Path directory,
    String system,
    Optional<Deployment> deployment,
    OptionalInt nodes,
    Settings settings,
    LinkPlan links,
    String image,
    List<UserJavaCode> java,
    List<RemoteHost.Name> hosts) {
  public static final int DEFAULT_NODES = 5;

  /// The names of the fields, which are also those of the options.
  public static final Set<String> FIELDS =
      Set.of("system", "deploy", "nodes", "set", "links", "image", "java", "hosts");

  /// Parses the [#FIELDS] of a mapping.
  ///
  /// @throws InvalidInputException if one is invalid
  public static ClusterSelection parse(YamlFields fields, Path directory) {
    return new ClusterSelection(
        directory,
        YamlFields.text(fields.required("system")),
        fields.optional("deploy", yaml -> YamlFields.parse(yaml, Deployment::parse)),
        fields
            .optional(
                "nodes",
                yaml -> OptionalInt.of(YamlFields.parse(yaml, ClusterSelection::nodeCount)))
            .orElse(OptionalInt.empty()),
        fields
            .optional(
                "set",
                yaml ->
                    yaml instanceof Yaml.Sequence
                        ? Settings.parse(fields.items("set", YamlFields::text))
                        : new Settings(fields.map("set", YamlFields::text)))
            .orElse(Settings.NONE),
        fields
            .optional("links", yaml -> YamlFields.parse(yaml, LinkPlan::parse))
            .orElse(new LinkPlan.Automatic()),
        fields.optional("image", YamlFields::text).orElse(""),
        oneOrMany(fields, "java").map(file -> UserJavaCode.parse(file, directory)).toList(),
        oneOrMany(fields, "hosts")
            .flatMap(list -> Stream.of(list.split(",", -1)))
            .map(RemoteHost.Name::parse)
            .toList());
  }

  private static Stream<String> oneOrMany(YamlFields fields, String name) {
    return fields.fields().get(name) instanceof Yaml.Scalar(int _, String text)
        ? Stream.of(text)
        : fields.items(name, YamlFields::text).stream();
  }

  /// Parses fields that are not from a file. An empty value is absent.
  ///
  /// @param lists the fields that have several values: `set`, as `KEY=VALUE`, and `java`
  public static ClusterSelection parse(
      Map<String, String> values, Map<String, List<String>> lists, Path directory) {
    Map<String, Yaml> fields = new HashMap<>();
    values.forEach((name, text) -> {
      if (!text.isEmpty()) {
        fields.put(name, new Yaml.Scalar(0, text));
      }
    });
    lists.forEach((name, items) ->
        fields.put(
            name,
            new Yaml.Sequence(
                0, items.stream().<Yaml>map(text -> new Yaml.Scalar(0, text)).toList())));
    return parse(YamlFields.of(new Yaml.Mapping(0, fields), FIELDS), directory);
  }

  private static int nodeCount(String text) {
    if (!text.matches("-?[0-9]{1,9}")) {
      throw new InvalidInputException("expected a number of nodes, not " + text);
    }
    return Integer.parseInt(text);
  }

  /// Returns whether `name` is the path of the file of a running cluster.
  public static boolean isClusterFile(String name, Path directory) throws IOException {
    // A plain name is a built-in system, even if a program of that name is in this directory.
    if (!(name.contains(".") || name.contains("/"))
        || !Files.isRegularFile(directory.resolve(name))) {
      return false;
    }
    Path file = directory.resolve(name);
    ComposeSpec.rejectComposeFile(file, Files.readString(file, StandardCharsets.ISO_8859_1));
    return ClusterFile.isClusterFile(file);
  }

  /// Returns the cluster, with one node for each host, or else [#DEFAULT_NODES].
  public ClusterPlan plan(Function<SystemUnderTest, Deployment> defaultDeployment)
      throws IOException {
    return plan(defaultDeployment, hosts.isEmpty() ? DEFAULT_NODES : hosts.size());
  }

  /// Returns the cluster, with defaults for what was not selected. An image implies containers.
  ///
  /// @throws InvalidInputException if the system is unknown, or the fields conflict
  public ClusterPlan plan(Function<SystemUnderTest, Deployment> defaultDeployment, int defaultNodes)
      throws IOException {
    if (isClusterFile(system, directory)) {
      if (deployment.isPresent()
          || nodes.isPresent()
          || !links.equals(new LinkPlan.Automatic())
          || !image.isEmpty()
          || !hosts.isEmpty()) {
        throw new InvalidInputException(
            system + " describes a running cluster: omit deploy, nodes, links, image and hosts");
      }
      return ClusterPlan.of(Pods.withNodes(ClusterFile.read(directory.resolve(system))), settings)
          .withJava(java);
    }
    LazyNamedSystem<SystemUnderTest> tested =
        new LazyNamedSystem<>(Systems.resolve(system, directory), Systems::named);
    Deployment preferred =
        hosts.isEmpty() ? defaultDeployment.apply(tested.value()) : Deployment.PROCESSES;
    UserTestParts code =
        new UserTestParts(Stream.concat(tested.value().java().stream(), java.stream()).toList());
    Deployment fallback =
        preferred == Deployment.SIMULATION && code.needsRealNodes()
            ? tested.value().realDeployment()
            : preferred;
    return new ClusterPlan(
            tested,
            deployment.orElse(image.isEmpty() ? fallback : Deployment.CONTAINERS),
            nodes.orElse(tested.value().sizeNearestTo(defaultNodes)),
            tested
                .value()
                .settings()
                .withAbsolutePaths(SourcePaths.resolve(settings, directory), directory),
            links,
            ImageRecipe.resolve(image, directory),
            Optional.empty(),
            java,
            hosts)
        .withCompatibleLinks();
  }
}
