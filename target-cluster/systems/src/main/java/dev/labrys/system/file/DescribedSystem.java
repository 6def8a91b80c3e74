package dev.labrys.system.file;

import dev.labrys.cluster.Control;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Hazard;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.SimulatedSystem;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.SystemUnderTest;
import dev.labrys.cluster.Tolerance;
import dev.labrys.cluster.VariedSetting;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.credentials.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/// A system defined in a YAML file.
///
/// @param lab the tree for which the file was generated, if any
record DescribedSystem(SystemFile file, Optional<LabTree> lab) implements SystemUnderTest {

  /// Reads a file.
  ///
  /// @throws InvalidInputException if that is not possible, naming the line
  static DescribedSystem read(Path file) {
    try {
      return parse(file, Files.readString(file));
    } catch (IOException e) {
      throw new InvalidInputException("can't read %s: %s".formatted(file, e), e);
    }
  }

  /// Parses the text of `file`.
  ///
  /// @throws InvalidInputException naming the line that is wrong
  static DescribedSystem parse(Path file, String text) {
    try {
      return new DescribedSystem(SystemFile.parse(file, text), Optional.empty());
    } catch (IllegalArgumentException e) {
      throw InvalidInputException.in(file, e);
    }
  }

  @Override
  public String name() {
    return file.name();
  }

  @Override
  public String reference() {
    return lab.map(tree -> tree.directory().toString())
        .orElse(ReadyMadeSystems.contains(file.file()) ? name() : file.file().toString());
  }

  @Override
  public SystemUnderTest with(List<String> settings) {
    return lab.map(tree -> tree.system(settings)).orElse(this);
  }

  @Override
  public Optional<String> exclusions() {
    return lab.isPresent()
        ? LabTree.describeUntested(Objects.requireNonNull(file.settings().get("through")))
        : SystemUnderTest.super.exclusions();
  }

  @Override
  public List<String> buildOwnTests() throws IOException {
    return lab.isPresent() ? lab.get().buildTests() : SystemUnderTest.super.buildOwnTests();
  }

  @Override
  public String description() {
    return file.description();
  }

  @Override
  public List<Control> controls() {
    return file.controls();
  }

  @Override
  public String defaultWorkload() {
    return file.defaults().workload();
  }

  @Override
  public String defaultFaults() {
    return file.defaults().faults();
  }

  @Override
  public Set<Credentials.Kind> supportedCredentials() {
    return file.credentials();
  }

  @Override
  public Set<Hazard> notTolerated() {
    return file.notTolerated();
  }

  @Override
  public List<VariedSetting> variedSettings(SystemSettings settings) {
    List<VariedSetting> varied = new ArrayList<>(file.hunts().varied());
    VariedSetting disk = SimulatedServers.FILE_SYSTEM;
    if (file.simulatesServers()
        && settings.deployment() == Deployment.SIMULATION
        && varied.stream().noneMatch(each -> each.name().equals(disk.name()))) {
      varied.add(disk);
    }
    return varied;
  }

  @Override
  public Set<Tolerance> tolerances(SystemSettings settings) {
    return file.hunts().tolerances(file.settingsWith(settings.options()));
  }

  @Override
  public SequencedMap<String, String> settingDescriptions() {
    SequencedMap<String, String> descriptions = new LinkedHashMap<>();
    file.settings().forEach((name, value) -> descriptions.put(name + "=" + value, ""));
    return descriptions;
  }

  @Override
  public boolean isTrusted(String setting, Deployment deployment) {
    return setting.equals(SimulatedSystem.COVERAGE_SETTING + "=true")
        || SystemUnderTest.super.isTrusted(setting, deployment)
        || SystemUnderTest.super.isTrusted(setting, Deployment.SIMULATION);
  }

  @Override
  public List<Integer> clusterSizes() {
    return file.hunts().sizes();
  }

  @Override
  public boolean reportsStatus() {
    return file.reportsStatus();
  }

  @Override
  public Optional<String> framing() {
    return file.framing();
  }

  @Override
  public Set<Deployment> deployments() {
    Set<Deployment> deployments = EnumSet.noneOf(Deployment.class);
    file.start().ifPresent(_ -> deployments.addAll(SystemUnderTest.super.deployments()));
    if (file.simulate().isPresent() || file.simulatesServers()) {
      deployments.add(Deployment.SIMULATION);
    }
    return deployments;
  }

  @Override
  public Optional<Path> linkSdk() throws IOException {
    return file.preparation().sdkLinks().isPresent()
        ? Optional.of(SdkLinks.restore(file.file(), file.preparation().sdkLinks().get()))
        : Optional.empty();
  }

  @Override
  public Optional<SimulatedSystem> simulated(SystemSettings settings) {
    if (!deployments().contains(Deployment.SIMULATION)) {
      return Optional.empty();
    }
    file.preparation().requirePrograms(name());
    Map<String, List<String>> values = file.values(settings.options());
    return Optional.of(
        file.simulatesServers()
            ? new SimulatedServers(
                file, values, new DescribedProgram(file, values, false, settings))
            : new DescribedSimulation(file, values));
  }

  @Override
  public Program program(SystemSettings settings) {
    if (file.start().isEmpty()) {
      throw new InvalidInputException(
          "%s has no 'start' command, so it can only be simulated".formatted(name()));
    }
    if (settings.deployment() == Deployment.PROCESSES
        || (settings.deployment() == Deployment.CONTAINERS && !hasImage(settings))) {
      file.preparation().requirePrograms(name());
    }
    return new DescribedProgram(
        file, file.values(settings.options()), hasImage(settings), settings);
  }

  private boolean hasImage(SystemSettings settings) {
    return settings.deployment() == Deployment.CONTAINERS
        && !(image(settings) instanceof ImageRecipe.Host);
  }

  @Override
  public Deployment defaultDeployment() {
    if (file.defaults().prefersSimulation()) {
      return Deployment.SIMULATION;
    }
    return file.image().isEmpty() || file.start().isEmpty()
        ? SystemUnderTest.super.defaultDeployment()
        : Deployment.CONTAINERS;
  }

  /// A user's server is simulated only on request, since it may need more than the model has.
  @Override
  public Deployment fastestDeployment() {
    return file.simulatesServers() && !ReadyMadeSystems.contains(file.file())
        ? defaultDeployment()
        : SystemUnderTest.super.fastestDeployment();
  }

  @Override
  public ImageRecipe image(SystemSettings settings) {
    String image =
        settings.image().isEmpty()
            ? ImageRecipe.resolve(file.image(), file.file().resolveSibling(""))
            : settings.image();
    return image.isEmpty() ? new ImageRecipe.Host() : ImageRecipe.of(image);
  }

  /// Returns what is tested of the file's library, or else the coordinates of the nodes' class
  /// path.
  @Override
  public Optional<String> version(SystemSettings settings) {
    if (settings.deployment() == Deployment.RUNNING) {
      return Optional.empty();
    }
    if (file.library().isPresent()) {
      return Optional.of(file.library().get().describe(file.values(settings.options())));
    }
    return (settings.deployment() == Deployment.SIMULATION
            ? file.simulate().or(file::start)
            : file.start())
        .filter(command -> command.has("classpath") && !file.preparation().libraries().isEmpty())
        .map(_ ->
            String.join(", ", file.preparation().coordinates(file.values(settings.options()))));
  }

  @Override
  public List<Yaml> reportedFindings() {
    return file.known();
  }

  @Override
  public boolean needsIpAddresses() {
    return file.addresses() == SystemFile.Addresses.IP;
  }

  @Override
  public Duration electionTimeout(SystemSettings settings) {
    return file.electionTimeout(settings.options());
  }
}
