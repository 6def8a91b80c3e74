package dev.labrys.cluster.kubernetes;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.existing.ExistingNode;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.FreePorts;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.machine.KernelLinks;
import dev.labrys.cluster.machine.MachineNode;
import dev.labrys.cluster.machine.NodeHostLocation;
import dev.labrys.cluster.machine.ProcessCommands;
import dev.labrys.cluster.watch.NodeLog;
import dev.labrys.cluster.watch.Readiness;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.UnexpectedExit;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;

/// A node whose server runs in a pod, followed across restarts and replacements. Kubernetes decides
/// when it starts.
final class PodNode implements ExistingNode, Closeable {
  /// The kubelet delays the restart of a container by up to five minutes.
  static final Duration RESTART_TIMEOUT = Duration.ofMinutes(6);

  private static final HostLease.Change RESUME = new HostLease.Change("resume");

  private final KubernetesApi api;
  private final NodeId id;
  private final Address client;
  private final NodeLog log;
  private final NodeHostLocation home = new NodeHostLocation(HostLease.local(), Path.of("/"));
  private final Function<PodView, HelperContainers> newHelpers;
  private final BlockingQueue<UnexpectedExit> exits = new LinkedBlockingQueue<>();
  private final Instant start = Instant.now();

  /// The containers that Labrys has ended or paused, whose exit is expected.
  private final Set<String> haltedContainers = ConcurrentHashMap.newKeySet();

  private volatile PodView pod;
  private volatile boolean isGone;
  private volatile HelperContainers helpers;
  private volatile NodeState requested = NodeState.RUNNING;
  private volatile boolean isClosed;
  private LocalPortForward forwarder;
  private Optional<PodLog> follower = Optional.empty();

  PodNode(
      KubernetesApi api,
      NodeId id,
      PodView pod,
      NodeLog log,
      Function<PodView, HelperContainers> newHelpers)
      throws IOException {
    this.api = api;
    this.id = id;
    this.pod = pod;
    this.log = log;
    this.newHelpers = newHelpers;
    this.helpers = newHelpers.apply(pod);
    this.client = new Address("127.0.0.1", FreePorts.take(1).getFirst());
    this.forwarder = forward(api, pod, client);
  }

  private static LocalPortForward forward(KubernetesApi api, PodView pod, Address client)
      throws IOException {
    int port = pod.clientPort();
    return KubernetesApi.call(
        "forward a port to " + pod.name(),
        () ->
            api.pod(pod.name()).portForward(port, InetAddress.getLoopbackAddress(), client.port()));
  }

  PodView pod() {
    return pod;
  }

  /// Returns whether the pod has been deleted, so that another may take its place.
  boolean isGone() {
    return isGone;
  }

  HelperContainers helpers() {
    return helpers;
  }

  /// Takes note of the current state of the node's pod, or of one that replaces it.
  ///
  /// @param current empty if the pod no longer exists
  synchronized void update(Optional<PodView> current) throws IOException {
    Optional<String> before = runningId();
    if (current.isPresent() && !current.get().uid().equals(pod.uid())) {
      forwarder.close();
      forwarder = forward(api, current.get(), client);
      helpers = newHelpers.apply(current.get());
    }
    pod = current.orElse(pod);
    isGone = current.isEmpty() || pod.isBeingDeleted();
    if (isGone) {
      helpers.leases().forEach(HostLease::abandon);
    }
    if (before.isPresent()
        && !before.equals(runningId())
        && !haltedContainers.contains(before.get())) {
      exits.add(exitOf(pod));
    }
    followLog();
  }

  private Optional<String> runningId() {
    return isGone ? Optional.empty() : pod.runningId();
  }

  private UnexpectedExit exitOf(PodView exited) {
    Optional<ContainerStateTerminated> end =
        isGone
            ? Optional.empty()
            : exited
                .status()
                .map(status ->
                    status.getState().getTerminated() == null
                        ? status.getLastState().getTerminated()
                        : status.getState().getTerminated());
    return new UnexpectedExit(
        end.stream().mapToInt(ContainerStateTerminated::getExitCode).findFirst(),
        end.filter(each -> "OOMKilled".equals(each.getReason())).isPresent(),
        isGone ? "(its pod %s was deleted)".formatted(exited.name()) : log.tailWithStackTraces());
  }

  /// Follows the log of each container from its start, because Kubernetes keeps only the last two.
  private void followLog() throws IOException {
    Optional<String> container = runningId();
    if (container.isPresent() && !follower.map(PodLog::containerId).equals(container)) {
      follower.ifPresent(PodLog::close);
      log.begin(new Readiness.Port(Program.CLIENT_PORT));
      follower = Optional.of(PodLog.follow(api, pod, container.get(), start, log));
    }
  }

  Optional<KernelLinks.Endpoint> endpoint() throws IOException {
    PodView current = pod;
    if (Boolean.TRUE.equals(current.pod().getSpec().getHostNetwork())) {
      throw new IOException(
          "the pod %s uses the host's network, whose packets must not be filtered"
              .formatted(current.name()));
    }
    return isGone
            || current.ip().isEmpty()
            || (helpers.leases().isEmpty() && current.runningId().isEmpty())
        ? Optional.empty()
        : Optional.of(
            new KernelLinks.Endpoint(id, helpers.network(), current.ip().get(), Optional.empty()));
  }

  @Override
  public Capabilities probe() {
    Optional<String> problem = Optional.empty();
    try {
      helpers.signals().command(ProcessCommands.Action.CHECK.on(processes())).output();
    } catch (IOException e) {
      problem = Optional.of(ExternalCommand.cause(e));
    }
    return Capabilities.none()
        .probed(Set.of(Capability.KILL, Capability.STOP, Capability.PAUSE), problem)
        .probed(
            Capability.DELETE_PODS,
            pod.deletionProblem()
                .or(() ->
                    api.can("delete", "", pod.name())
                        ? Optional.empty()
                        : Optional.of("this needs the permission 'delete pods'")))
        .without(Capability.SHIFT_CLOCK, "the processes of pods can't be traced")
        .without(
            Capability.WIPE_FILES, "Kubernetes restarts a node before its files can be changed");
  }

  private List<Long> processes() throws IOException {
    String container =
        runningId()
            .orElseThrow(
                () -> new IOException("the container of %s is not running".formatted(pod.name())));
    return ProcessCommands.parse(
        helpers.signals().command(ProcessCommands.inContainer(container)).output());
  }

  /// Returns the processes of the current container, whose exit is expected from now on.
  private List<Long> halt(NodeState state) throws IOException {
    List<Long> pids = processes();
    if (pids.isEmpty()) {
      throw new IOException("no process of the container of %s is visible".formatted(pod.name()));
    }
    runningId().ifPresent(haltedContainers::add);
    requested = state;
    return pids;
  }

  @Override
  public void kill() throws IOException {
    if (requested != NodeState.STOPPED
        || (runningId().filter(haltedContainers::contains).isPresent() && !processes().isEmpty())) {
      helpers
          .signals()
          .command(ProcessCommands.Action.DESTROY.on(halt(NodeState.STOPPED)))
          .output();
      helpers.signals().disarm(RESUME);
    }
  }

  @Override
  public boolean stop() throws IOException {
    resume();
    return requested == NodeState.STOPPED
        || helpers
            .signals()
            .command(ProcessCommands.stop(halt(NodeState.STOPPED).getFirst()))
            .output()
            .isEmpty();
  }

  @Override
  public void delete() throws IOException {
    if (!isGone) {
      resume();
      runningId().ifPresent(haltedContainers::add);
      requested = NodeState.STOPPED;
      helpers.close();
      String uid = pod.uid();
      KubernetesApi.call("delete the pod " + pod.name(), () -> api.pod(pod.name()).delete());
      await(
          "stopped",
          () ->
              !pod.uid().equals(uid)
                  || api.find(pod.name())
                      .filter(found -> found.getMetadata().getUid().equals(uid))
                      .isEmpty());
    }
  }

  @Override
  public void pause() throws IOException {
    if (requested == NodeState.RUNNING) {
      List<Long> pids = halt(NodeState.PAUSED);
      helpers
          .signals()
          .injection(
              RESUME, ProcessCommands.Action.PAUSE.on(pids), ProcessCommands.Action.RESUME.on(pids))
          .output();
    }
  }

  @Override
  public void resume() throws IOException {
    if (requested == NodeState.PAUSED) {
      TryAll.forEach(helpers.leases(), lease -> lease.heal(RESUME, Runbook.DEFAULT_TIMEOUT));
      // A liveness probe may have made Kubernetes end the container meanwhile.
      requested =
          runningId().filter(haltedContainers::remove).isPresent()
              ? NodeState.RUNNING
              : NodeState.STOPPED;
    }
  }

  @Override
  public void start(Duration timeout) throws IOException {
    requested = NodeState.STOPPED;
    await(
        "restarted",
        () -> runningId().filter(container -> !haltedContainers.contains(container)).isPresent());
  }

  private void await(String action, Await.Condition<IOException> isDone) throws IOException {
    if (!Await.until(
            RESTART_TIMEOUT,
            () -> isClosed || isDone.isMet() || !Await.sleep(Duration.ofMillis(100)))
        || isClosed) {
      throw new IOException("Kubernetes has not %s %s in time".formatted(action, pod.name()));
    }
  }

  @Override
  public void onStarted() {
    requested = NodeState.RUNNING;
  }

  @Override
  public NodeState state() {
    return runningId().isEmpty() ? NodeState.STOPPED : requested;
  }

  @Override
  public boolean isHalted() {
    return requested == NodeState.STOPPED;
  }

  /// Kubernetes restarts the container by itself.
  @Override
  public Closeable expectCrash() {
    return () -> {};
  }

  /// A forwarded port reacts whether or not the server does.
  @Override
  public boolean reacts() {
    return false;
  }

  @Override
  public boolean responds() {
    return runningId().isPresent() && client.isOpen();
  }

  @Override
  public String execute(List<String> command, Duration timeout) throws IOException {
    return MachineNode.output(
        new PodHost(api, pod.name(), pod.container()).command(command), timeout);
  }

  @Override
  public OptionalLong pid() throws IOException {
    if (runningId().isEmpty()) {
      return OptionalLong.empty();
    }
    return pod.sharesProcesses()
        ? processes().stream().mapToLong(pid -> pid).findFirst()
        : OptionalLong.of(1);
  }

  @Override
  public Address client() {
    return client;
  }

  @Override
  public NodeHostLocation home() {
    return home;
  }

  /// The container of the server may lack a shell, and ends with the server.
  @Override
  public Optional<HostLease> commandLease() {
    return Optional.empty();
  }

  @Override
  public String describe() {
    return "pod " + pod.name();
  }

  @Override
  public Path data() {
    throw new InvalidInputException("{data} is not known for a pod: write out the path");
  }

  @Override
  public Optional<Path> hostData() {
    return Optional.empty();
  }

  @Override
  public NodeLog log() {
    return log;
  }

  @Override
  public void fetchLog() {}

  @Override
  public List<UnexpectedExit> takeUnexpectedExits() {
    List<UnexpectedExit> taken = new ArrayList<>();
    exits.drainTo(taken);
    return taken;
  }

  @Override
  public void close() throws IOException {
    isClosed = true;
    try (HelperContainers _ = helpers) {
      synchronized (this) {
        follower.ifPresent(PodLog::close);
        forwarder.close();
      }
    }
  }
}
