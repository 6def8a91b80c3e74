package dev.labrys.cluster.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.exception.BadRequestException;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HealthCheck;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.Volume;
import dev.labrys.cluster.Launch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.startupcheck.StartupCheckStrategy;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.utility.DockerImageName;

/// A new container of a node, created with Testcontainers.
///
/// Testcontainers only supports starting a container once, so the cluster handles restarts and
/// readiness checks itself.
final class NewContainer extends GenericContainer<NewContainer> {
  /// The file to which a node writes its events, and its only writable path on the host besides its
  /// data.
  static final Path EVENTS = Path.of("/labrys-events");

  /// The node log captures all output, so the engine's own copy is kept small.
  private static final LogConfig SHORT_LOG =
      new LogConfig(LogConfig.LoggingType.JSON_FILE, Map.of("max-size", "16m", "max-file", "1"));

  private final Engine engine;
  private final NodeSlot slot;
  private final Consumer<String> onCreated;

  /// @param onCreated receives the ID of the container before it is started
  NewContainer(Engine engine, NodeSlot slot, Launch launch, Consumer<String> onCreated) {
    super(DockerImageName.parse(slot.image().name()));

    this.engine = engine;
    this.slot = slot;

    this.onCreated = onCreated;
    startWithoutChecks(this, slot.image());
    withCreateContainerCmdModifier(command -> configure(command, launch));
  }

  /// Keeps Testcontainers from waiting for a container, and from pulling a local image.
  static void startWithoutChecks(GenericContainer<?> container, Image image) {
    if (image.isLocal()) {
      container.withImagePullPolicy(name -> false);
    }
    container.waitingFor(new NoWait());
    container.withStartupCheckStrategy(new NoStartupCheck());
  }

  private void configure(CreateContainerCmd command, Launch launch) {
    Map<String, String> environment = new TreeMap<>(isHost() ? HostImage.environment() : Map.of());
    environment.putAll(launch.environment());
    command
        .withName(slot.run().name(slot.node().name()))
        .withHostName(slot.node().name())
        .withAliases(slot.node().name())
        .withIpv4Address(slot.address())
        .withLabels(slot.run().labels(slot.node().name()))
        .withEntrypoint(launch.command())
        .withCmd(List.of())
        // A health check that starts during a pause blocks the engine until it times out.
        .withHealthcheck(new HealthCheck().withTest(List.of("NONE")))
        .withEnv(
            environment.entrySet().stream()
                .map(variable -> variable.getKey() + "=" + variable.getValue())
                .toList())
        .withExposedPorts(slot.published().keySet().stream().map(ExposedPort::tcp).toList())
        .withHostConfig(host());
  }

  private HostConfig host() {
    HostConfig host =
        HostConfig.newHostConfig()
            .withNetworkMode(slot.network())
            .withPortBindings(
                slot.published().entrySet().stream()
                    .map(port ->
                        new PortBinding(
                            Ports.Binding.bindIpAndPort(engine.publishOn(), port.getValue()),
                            ExposedPort.tcp(port.getKey())))
                    .toList())
            .withBinds(new Bind(slot.volume(), new Volume(slot.image().data().toString())))
            .withMounts(
                slot.mounts().entrySet().stream()
                    .map(each -> mount(each.getValue(), each.getKey()))
                    .toList())
            .withExtraHosts(
                slot.hosts().entrySet().stream()
                    .map(name -> name.getKey() + ":" + name.getValue())
                    .toArray(String[]::new))
            .withLogConfig(SHORT_LOG);
    if (isHost()) {
      // As process 1, a program that does not handle SIGTERM would ignore it.
      host.withInit(true);
    }
    return host;
  }

  private boolean isHost() {
    return slot.image().equals(HostImage.IMAGE);
  }

  /// The engine refuses such a mount if it can't see the source. For a [Bind], it would create an
  /// empty folder on its host.
  private static Mount mount(Path source, Path target) {
    return new Mount()
        .withType(MountType.BIND)
        .withSource(source.toString())
        .withTarget(target.toString())
        .withReadOnly(!target.equals(EVENTS));
  }

  /// Returns whether the engine can mount a path of this machine. One behind a local socket may
  /// not, if Labrys itself runs in a container.
  static boolean canMount(Engine engine, ResourceLabels run, Image image, Path path)
      throws IOException {
    DockerClient client = engine.client();
    return Engine.call(
        "create a container of " + image.name(),
        () -> {
          try {
            String id =
                client
                    .createContainerCmd(image.name())
                    .withLabels(run.labels())
                    .withEntrypoint("never-started")
                    .withHostConfig(
                        HostConfig.newHostConfig()
                            .withNetworkMode("none")
                            .withMounts(List.of(mount(path, EVENTS))))
                    .exec()
                    .getId();
            client.removeContainerCmd(id).withRemoveVolumes(true).exec();
            return true;
          } catch (BadRequestException _) {
            return false;
          }
        });
  }

  @Override
  protected void containerIsCreated(String containerId) {
    onCreated.accept(containerId);
  }

  /// A wait strategy that returns immediately.
  private static final class NoWait extends AbstractWaitStrategy {
    @Override
    protected void waitUntilReady() {
      // Readiness is checked by the cluster.
    }
  }

  /// Treats every start as successful. The library's own check is limited to one per second for all
  /// containers together.
  private static final class NoStartupCheck extends StartupCheckStrategy {
    @Override
    public boolean waitUntilStartupSuccessful(DockerClient client, String containerId) {
      return true;
    }

    @Override
    public StartupStatus checkStartupState(DockerClient client, String containerId) {
      return StartupStatus.SUCCESSFUL;
    }
  }
}
