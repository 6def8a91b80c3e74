package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.ProgramFactory;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.keyvalue.line.SocketDialer;
import dev.labrys.harness.systemfile.artifacts.BuildMode;
import dev.labrys.harness.systemfile.artifacts.Memo;
import dev.labrys.harness.systemfile.settings.SelectedReleases;
import dev.labrys.simulator.api.InProcessFactory;
import dev.labrys.simulator.api.SimulatedSystem;
import dev.labrys.simulator.jvm.JvmRuntime;
import dev.labrys.simulator.protocol.Adapter;
import dev.labrys.simulator.protocol.ChildPool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Turns systems into nodes that can run, and owns what their runs share: builds, the simulator's
/// child processes, and the class loaders of clients. Each is created on first use. This class is
/// thread-safe.
///
/// Methods throw [InvalidInputException] if the settings are invalid, and
/// [dev.labrys.cluster.SystemMissingException] if the system is not installed.
public final class Workspace implements AutoCloseable {
  private final Builds builds;
  private final Memo<DescribedSimulation.Command, Adapter> adapters = new Memo<>();
  private final SimulatedServerSystem.Shared servers =
      new SimulatedServerSystem.Shared(new Memo<>(), new Memo<>(), new Memo<>());

  public Workspace() {
    this(new BuildMode.Ordinary());
  }

  public Workspace(BuildMode mode) {
    this(new Builds(mode));
  }

  private Workspace(Builds builds) {
    this.builds = builds;
  }

  /// Returns a workspace that builds nothing, and loads adapters into this process. They can hang
  /// or abort it.
  ///
  /// @param builds the [builds][#builds()] of another workspace, to which the caller may add
  public static Workspace loading(Map<String, String> builds) {
    return new Workspace(new Builds(builds, true, new BuildMode.Ordinary()));
  }

  /// Returns the folder of each finished build, by an opaque key.
  public Map<String, String> builds() {
    return builds.folders();
  }

  /// Returns the program of a real cluster. Does not build or start it.
  public Program program(SystemUnderTest system, SystemSettings chosen) {
    SystemFile file = system.file();
    SystemSettings settings = chosen.with(resolve(system, chosen.options()));
    Optional<ProgramFactory> factory = file.factory();
    if (factory.isPresent()) {
      if (chosen.extensions().client().isPresent()) {
        throw new InvalidInputException(system.name() + " works only with its own client");
      }
      return factory.get().program(settings);
    }
    if (file.server().start().isEmpty() && file.server().compose().isEmpty()) {
      throw new InvalidInputException(
          "%s has no 'start' command, so it can only be simulated".formatted(system.name()));
    }
    String image = settings.deployment() == Deployment.CONTAINERS ? imageName(file, chosen) : "";
    Launcher launcher = new Launcher(file, builds, settings.options(), image);
    if (settings.deployment() != Deployment.RUNNING) {
      if (image.isEmpty()) {
        file.preparation().requirePrograms(system.name());
      }
      launcher.check();
    }
    if (!image.isEmpty()
        && !image.contains("{version}")
        && file.operator().program().isPresent()
        && chosen.options().has(SelectedReleases.VERSION)) {
      throw new InvalidInputException(
          "the image %s determines the version: omit the setting 'version'".formatted(image));
    }
    return new DescribedProgram(launcher, settings, SocketDialer.PLAIN);
  }

  /// Returns the container image of a node.
  ///
  /// @param release empty for the one with which the nodes begin
  public ImageRecipe image(
      SystemUnderTest system, SystemSettings chosen, NodeId node, Optional<Release> release) {
    Settings settings = resolve(system, chosen.options());
    SelectedReleases releases = new SelectedReleases(settings);
    String image = imageName(system.file().of(node), chosen);
    return system
        .file()
        .factory()
        .map(factory -> factory.image(chosen.with(settings)))
        .orElseGet(() ->
            image.isEmpty()
                ? new ImageRecipe.HostPrograms()
                : ImageRecipe.of(releases.image(release.orElseGet(releases::initial), image)));
  }

  private static String imageName(SystemFile file, SystemSettings chosen) {
    return chosen.image().isEmpty()
        ? ImageRecipe.resolve(file.server().image(), file.path().resolveSibling(""))
        : chosen.image();
  }

  /// Returns the nodes of a system that can be simulated. Does not build or start them.
  public SimulatedSystem simulated(SystemUnderTest system, SystemSettings chosen) {
    SystemFile file = system.file();
    Settings settings = resolve(system, chosen.options());
    file.preparation().requirePrograms(system.name());
    if (file.factory().orElse(null) instanceof InProcessFactory factory) {
      return factory.simulated(settings);
    }
    Launcher launcher = new Launcher(file, builds, settings, "");
    if (file.simulatesServers()) {
      if (system.fallsBackToStub()) {
        builds.warn(
            "%s runs as a simulated binary, which is slower and does not repeat the runs of the patched JDK: %s"
                .formatted(system.name(), JvmRuntime.obstacle().orElseThrow()));
      }
      launcher.check();
      return new SimulatedServerSystem(
          system, launcher, chosen.with(settings), servers, Optional.empty());
    }
    return new DescribedSimulation(file, settings, system.settings().perNode(), builds, adapters);
  }

  /// Returns the version of the system's library, or else the coordinates on the nodes' class path.
  public Optional<String> version(SystemUnderTest system, Settings chosen) {
    SystemFile file = system.file();
    Map<String, List<String>> values = Template.values(system.resolve(chosen));
    String patches =
        chosen.has(EnabledFixes.SETTING) ? " with fixes=" + chosen.text(EnabledFixes.SETTING) : "";
    if (file.preparation().library().isPresent()) {
      return Optional.of(
          file.preparation().library().get().describe(values, builds::revision) + patches);
    }
    return Stream.concat(file.server().start().stream(), file.simulation().simulate().stream())
        .filter(command -> command.has("classpath") && !file.libraries().isEmpty())
        .findAny()
        .map(_ -> String.join(", ", file.coordinates(values)) + patches);
  }

  /// Builds the tests in a tree of the MIT labs, and returns the command that runs them.
  public List<String> buildLabTests(SystemUnderTest system) throws IOException {
    SystemUnderTest tests =
        system
            .lab()
            .orElseThrow(() ->
                new InvalidInputException(system.reference() + " is not a tree of the MIT labs"))
            .tests();
    SystemFile file = tests.file();
    file.preparation().requirePrograms(tests.name());
    return file.simulation()
        .simulate()
        .orElseThrow()
        .fill(builds.get(file, tests.settings().defaults()));
  }

  /// Returns a copy of the folder `sdk` of a checkout.
  public static Path sdkSources() throws IOException {
    return Builds.sources().resolve("sdk");
  }

  /// Copies the SDK that a system needs into its project, as each build does. Returns the directory
  /// of the copy, or empty if it needs none.
  public static Optional<Path> vendorSdk(SystemUnderTest system) throws IOException {
    return Builds.vendorSdk(system.file());
  }

  private static Settings resolve(SystemUnderTest system, Settings chosen) {
    return system.settings().requireComplete(system.resolve(chosen));
  }

  /// Stops the child processes, and deletes the builds that later commands can't use. All runs must
  /// have ended.
  @Override
  public void close() {
    adapters.values().forEach(Adapter::close);
    servers.jvms().values().forEach(ChildPool::close);
    builds.close();
  }
}
