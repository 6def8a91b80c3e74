package dev.labrys.cluster;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.credentials.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Collectors;

/// A system that can be tested. Implementations are discovered by [ServiceLoader]. Listing one in
/// `META-INF/services/dev.labrys.cluster.SystemUnderTest` makes it available to all commands.
public interface SystemUnderTest {

  /// The name of the system that is tested by default.
  String DEFAULT = "labrys-raft";

  String DEFAULT_WORKLOAD = "mixed";
  String DEFAULT_FAULTS = "partition,latency,kill,pause";

  /// Returns the user-visible name of the system.
  String name();

  /// Returns the text by which [#named] finds this system from any working directory.
  default String reference() {
    return name();
  }

  /// Returns a one-line description of the system.
  default String description() {
    return "";
  }

  /// Returns the systems to list: this one, or the named members if this is a family of systems.
  default List<SystemUnderTest> members() {
    return List.of(this);
  }

  /// Returns control experiments, which show that tests of this system detect real violations and
  /// report no false ones.
  default List<Control> controls() {
    return List.of();
  }

  /// Returns the findings that already have a report, as the entries of a `known` list.
  default List<Yaml> reportedFindings() {
    return List.of();
  }

  /// Returns the system named by `text`, if it is this system or a member of this family.
  default Optional<SystemUnderTest> find(String text) {
    return text.equals(name()) ? Optional.of(this) : Optional.empty();
  }

  /// Returns this system as it is with the given settings, if they change what it tolerates.
  default SystemUnderTest with(List<String> settings) {
    return this;
  }

  /// Returns the program that its nodes run. Does not start it.
  ///
  /// @throws InvalidInputException if the system does not support the options
  /// @throws SystemMissingException if the system is not installed
  Program program(SystemSettings settings);

  /// Returns the simulated version of this system, or empty if there is none.
  ///
  /// @throws InvalidInputException if a setting is unknown or invalid
  default Optional<SimulatedSystem> simulated(SystemSettings settings) {
    return Optional.empty();
  }

  /// Links the system's sources to the SDKs of this installation, as each build does. Returns the
  /// directory of the links, or empty if the system needs none.
  default Optional<Path> linkSdk() throws IOException {
    return Optional.empty();
  }

  /// Builds the tests that come with the system's source, and returns the command that runs them
  /// for `labrys lab`.
  ///
  /// @throws InvalidInputException if it has none
  default List<String> buildOwnTests() throws IOException {
    throw new InvalidInputException(reference() + " is not a tree of the MIT labs");
  }

  /// Returns the container image. Defaults to the image named in the settings.
  ///
  /// @throws SystemMissingException if the settings name no image and none can be built
  default ImageRecipe image(SystemSettings settings) {
    if (settings.image().isEmpty()) {
      throw new SystemMissingException(name() + " has no default image: specify one with --image");
    }
    return ImageRecipe.of(settings.image());
  }

  /// Returns the version, if it is known without starting the system. See also [Program#version].
  default Optional<String> version(SystemSettings settings) {
    return Optional.empty();
  }

  /// Returns the maximum election timeout.
  ///
  /// @throws InvalidInputException if the settings are invalid or conflict
  Duration electionTimeout(SystemSettings settings);

  /// Returns whether all nodes must use the same IP address to reach a given node. This rules out
  /// proxies between nodes, so only the kernel can cut their links.
  default boolean needsIpAddresses() {
    return false;
  }

  /// Returns the credentials that clients can use with a running cluster. Empty by default.
  default Set<Credentials.Kind> supportedCredentials() {
    return Set.of();
  }

  /// Returns the supported deployments.
  default Set<Deployment> deployments() {
    return EnumSet.of(Deployment.PROCESSES, Deployment.CONTAINERS);
  }

  /// Returns the deployment to use if none is specified: processes, unless the system can only be
  /// simulated.
  default Deployment defaultDeployment() {
    return deployments().contains(Deployment.PROCESSES)
        ? Deployment.PROCESSES
        : Deployment.SIMULATION;
  }

  /// Returns the default deployment of a hunt: simulation if it is supported.
  default Deployment fastestDeployment() {
    return deployments().contains(Deployment.SIMULATION)
        ? Deployment.SIMULATION
        : defaultDeployment();
  }

  /// Returns the workloads that clients of the system support; empty if they support all.
  default List<String> workloads() {
    return List.of();
  }

  /// Returns the default workload of a run.
  default String defaultWorkload() {
    return workloads().isEmpty() ? DEFAULT_WORKLOAD : workloads().getFirst();
  }

  /// Returns the default fault kinds, separated by commas. Unsupported kinds are skipped.
  default String defaultFaults() {
    return DEFAULT_FAULTS;
  }

  /// Returns the hazards that the system does not tolerate. Hunts and default faults avoid them,
  /// but explicitly requested faults are still injected. Empty by default.
  default Set<Hazard> notTolerated() {
    return Set.of();
  }

  /// Returns the settings that hunts vary. A hunt draws again if [#electionTimeout] rejects a
  /// combination.
  ///
  /// @param settings the settings that the user has chosen
  default List<VariedSetting> variedSettings(SystemSettings settings) {
    return List.of();
  }

  /// Returns the description of each setting, by `KEY=DEFAULT`, or by `KEY` if it has no default.
  default SequencedMap<String, String> settingDescriptions() {
    return new LinkedHashMap<>();
  }

  /// Returns the default value of each setting that has one.
  default Map<String, String> defaultSettings() {
    return SystemSettings.parse(
        settingDescriptions().keySet().stream().filter(key -> key.contains("=")).toList());
  }

  /// Returns whether a setting from an untrusted source is safe to use. Settings can name a program
  /// or be substituted into a command, so by default only the system's own values are: those of its
  /// [#controls] and [#variedSettings].
  ///
  /// @param setting the setting, as `KEY=VALUE`
  default boolean isTrusted(String setting, Deployment deployment) {
    return controls().stream().anyMatch(control -> control.settings().contains(setting))
        || variedSettings(SystemSettings.of(deployment)).stream()
            .flatMap(varied -> varied.values().stream().map(value -> varied.name() + "=" + value))
            .anyMatch(setting::equals);
  }

  /// Returns the numbers of nodes that hunts draw from; empty if any number is supported.
  default List<Integer> clusterSizes() {
    return List.of();
  }

  /// Returns what the system tolerates with these settings, beyond what every Raft must. Empty by
  /// default.
  default Set<Tolerance> tolerances(SystemSettings settings) {
    return Set.of();
  }

  /// Returns a sentence for reports that lists [#notTolerated]; empty if there is nothing to list.
  default Optional<String> exclusions() {
    String hazards =
        notTolerated().stream().sorted().map(Hazard::toString).collect(Collectors.joining(", "));
    return hazards.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "excluded from hunts and default faults, because %s does not tolerate them: %s"
                .formatted(name(), hazards));
  }

  /// Returns whether nodes implement the operations of the workloads. Otherwise, clients build them
  /// from get, put and compare-and-set.
  default boolean hasNativeWorkloads() {
    return false;
  }

  /// Returns whether nodes are known to report their [status][Program#status], so that hunts can
  /// wait for elections.
  default boolean reportsStatus() {
    return true;
  }

  /// Returns the framing that proxies use to split peer traffic into messages; empty if it is
  /// unknown.
  default Optional<String> framing() {
    return Optional.empty();
  }

  /// Returns all systems, sorted by name.
  static List<SystemUnderTest> all() {
    return ServiceLoader.load(SystemUnderTest.class).stream()
        .flatMap(provider -> provider.get().members().stream())
        .sorted(Comparator.comparing(SystemUnderTest::name))
        .toList();
  }

  /// Returns the system with the given name.
  ///
  /// @throws InvalidInputException if there is no such system
  static SystemUnderTest named(String name) {
    List<SystemUnderTest> all = all();
    return all.stream()
        .flatMap(system -> system.find(name).stream())
        .findFirst()
        .orElseThrow(() ->
            new InvalidInputException(
                name.contains("/")
                    ? "%s is neither a system file nor a directory with the MIT labs"
                        .formatted(name)
                    : "unknown system '%s'; expected one of %s"
                        .formatted(
                            name,
                            all.stream()
                                .map(SystemUnderTest::name)
                                .collect(Collectors.joining(", ")))));
  }
}
