package dev.labrys.cluster.container;

import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.Subnet;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.machine.ClusterOptions;
import dev.labrys.cluster.machine.MachineCluster;
import dev.labrys.cluster.machine.NodeConditionInjector;
import dev.labrys.cluster.machine.NodeProvision;
import dev.labrys.cluster.watch.NodeLog;
import dev.labrys.cluster.watch.Readiness;
import dev.labrys.history.record.UnexpectedExit;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A cluster that Compose starts from an [isolated][ComposeModel#isolated] copy of a user's
/// project.
///
/// Everything in it has the labels of its run, and is removed by those. `compose down` is never
/// used, because it removes by name.
public final class ComposeCluster extends MachineCluster<NodeContainer> {
  private static final String UNSUPPORTED = "the Compose file decides how nodes are set up";

  /// How often a node with a restart policy may be started before it is first ready.
  private static final int MAX_STARTS = 5;

  private static final Readiness CLIENT_PORT = new Readiness.Port(Program.CLIENT_PORT);

  private final ComposeProject project;
  private final Engine engine;
  private final ResourceLabels run = ResourceLabels.begin();
  private final Capabilities capabilities;
  private final Duration startTimeout;
  private final Closeable removal;
  private Optional<Subnet> subnet = Optional.empty();

  private ComposeCluster(ComposeProject project, ClusterOptions options, Program program)
      throws IOException {
    super(options, program);
    this.project = project;
    this.engine = project.compose.engine();
    this.capabilities = options.links().add(probe(engine, program));
    this.startTimeout = program.runbook().startTimeout().orElse(options.startTimeout());
    this.removal = new EngineResources(engine).removeOnClose(run.id());
  }

  /// Returns the capabilities of such a cluster, except those of its links.
  public static Capabilities probe(Engine engine, Program program) throws IOException {
    return ContainerCapabilities.of(
            engine,
            program,
            NodeConditionInjector.allUnsupported(UNSUPPORTED)
                .with(NodeConditionInjector.probeTracing())
                .without(Capability.CHANGE_MEMBERS, UNSUPPORTED)
                .with(program.offers()))
        .without(Capability.CHANGE_VERSIONS, UNSUPPORTED);
  }

  /// Starts the project and waits until it is ready. If that fails, everything is removed.
  ///
  /// @param folder receives the logs of the nodes
  public static ComposeCluster start(
      ComposeProject project, Path folder, Links links, Program program) throws IOException {
    List<NodeId> nodes = List.copyOf(project.spec.nodes().keySet());
    ComposeCluster cluster =
        new ComposeCluster(
            project,
            new ClusterOptions(
                folder, nodes, links, Runbook.DEFAULT_TIMEOUT, Set.of(NodeProvision.TRACERS)),
            program);
    try {
      Files.createDirectories(folder);
      PrivateNetwork network = cluster.create(project.model.subnet());
      links.onBridge(network.bridge());
      cluster.connect(_ -> network.host());
      return cluster;
    } catch (IOException | RuntimeException e) {
      TryAll.closeAfter(e, cluster::close);
      throw e;
    }
  }

  /// Replaces all containers and volumes with new ones at the same addresses. Nothing else is sure
  /// to delete the data, because it is not known where the nodes keep it.
  public void recreate() throws IOException {
    new EngineResources(engine).remove(run.id());
    PrivateNetwork _ = create(subnet);
  }

  private PrivateNetwork create(Optional<Subnet> required) throws IOException {
    PrivateNetwork network = PrivateNetwork.createInternal(engine, run, required);
    subnet = Optional.of(network.subnet());
    up(allocate(network));
    ParallelStart.run(nodes(), this::awaitFirstStart);
    for (String service : project.spec.awaited()) {
      awaitCompletion(service);
    }
    return network;
  }

  /// Adds the nodes and replaces the host paths, and returns the project for Compose.
  private String allocate(PrivateNetwork network) throws IOException {
    Path scratch =
        Path.of(
            Engine.call(
                "create a volume",
                () ->
                    engine
                        .client()
                        .createVolumeCmd()
                        .withName(run.name("mounts"))
                        .withLabels(run.labels())
                        .exec()
                        .getMountpoint()));
    if (!network.isLocal() || !Files.isWritable(scratch)) {
      throw new ContainersUnavailable(
          "the engine's networks and volumes are not accessible: run labrys as root on the Docker"
              + " host");
    }

    Map<String, String> addresses = project.model.addresses(network.subnet());
    project
        .spec
        .nodes()
        .forEach((id, node) -> {
          Address address =
              new Address(Objects.requireNonNull(addresses.get(node.service())), node.clientPort());
          NodeLog log = new NodeLog(options.folder().resolve(id + ".log"), program.crashMessages());
          // Kernel links need only the host of a peer address.
          add(
              id,
              NodeContainer.adopt(engine, id, run.name(node.service()), log),
              Map.of(Program.CLIENT_PORT, address, Program.PEER_PORT, address),
              Map.of());
        });
    return project.model.isolated(run, network, scratch).toString();
  }

  private void up(String definition) throws IOException {
    compose(definition, "--no-start");
    for (NodeId id : nodes()) {
      node(id).expectStart(program.as(Program.Portable.class).readiness(id));
    }
    try {
      compose(definition, "--detach");
    } catch (InterruptedIOException e) {
      throw e;
    } catch (IOException e) {
      String output =
          nodes().stream()
              .filter(id -> node(id).awaitExit(0))
              .findFirst()
              .map(id -> "%nThe last output of %s:%n%s".formatted(id, node(id).log().briefTail()))
              .orElse("");
      throw new IOException(e.getMessage() + output, e);
    }
  }

  private void compose(String definition, String mode) throws IOException {
    project.compose.run(
        List.of(
            "--project-name=" + run.name("compose"),
            "--project-directory=" + project.spec.files().getFirst().getParent(),
            "--file=-",
            "up",
            "--no-build",
            "--no-recreate",
            mode),
        definition,
        startTimeout);
  }

  /// Waits until a node accepts clients, and has passed its health check if it has one.
  private void awaitFirstStart(NodeId id) throws IOException {
    ComposeSpec.Service declared = Objects.requireNonNull(project.spec.nodes().get(id));
    NodeContainer node = node(id);
    node.markStarted();
    int starts = project.model.hasRestartPolicy(declared.service()) ? MAX_STARTS : 1;
    Address client = directAddress(id, Program.CLIENT_PORT);
    while (Await.until(
        startTimeout, () -> node.awaitExit(0) || (node.isHealthy() && client.isOpen()))) {
      if (!node.awaitExit(0)) {
        // The file provides for the exits so far.
        List<UnexpectedExit> _ = node.takeUnexpectedExits();
        return;
      }
      if (--starts == 0) {
        throw startFailure(id, node.describeExit() + " during startup");
      }
      // It may have missed a service that is still starting, which is not a crash.
      Optional<String> _ = node.log().takeCrashLine();
      Await.sleep(Duration.ofSeconds(1));
      launch(id);
    }
    String expected =
        client.isOpen()
            ? "pass its health check"
            : "listen on port %d of its container".formatted(client.port());
    throw startFailure(
        id,
        "did not %s within the 'start-timeout' of %s"
            .formatted(expected, Durations.format(startTimeout.toNanos())));
  }

  private void awaitCompletion(String service) throws IOException {
    if (!Await.until(startTimeout, () -> "exited".equals(inspect(service).getStatus()))) {
      throw new IOException(
          "%s, which is listed under 'wait-for', did not exit within %s"
              .formatted(service, Durations.format(startTimeout.toNanos())));
    }
    Long code = inspect(service).getExitCodeLong();
    if (code == null || code != 0) {
      throw new IOException(
          "%s, which is listed under 'wait-for', exited with code %d".formatted(service, code));
    }
  }

  private ContainerState inspect(String service) throws IOException {
    return Engine.call(
        "inspect " + service,
        () -> engine.client().inspectContainerCmd(run.name(service)).exec().getState());
  }

  @Override
  protected Readiness launch(NodeId node) throws IOException {
    node(node).startAgain(program.as(Program.Portable.class).readiness(node));
    return CLIENT_PORT;
  }

  /// Returns whether the node has logged its ready line or opened its port. Either is enough: the
  /// port may stay closed until there is a quorum, and the user's log level may hide the line.
  @Override
  protected boolean isListening(NodeId node, String port) throws IOException {
    return node(node).log().hasReadyLine() || super.isListening(node, port);
  }

  @Override
  public Capabilities capabilities() {
    return capabilities;
  }

  @Override
  public Stream<ProcessHandle> processes() {
    return nodes().stream().map(this::node).flatMap(NodeContainer::visibleProcesses);
  }

  @Override
  public void close() throws IOException {
    try (Links _ = options.links();
        NodeConditionInjector _ = machine) {
      removal.close();
    }
  }
}
