package dev.labrys.cluster.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.command.WaitContainerResultCallback;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.NotModifiedException;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.machine.MachineNode;
import dev.labrys.cluster.machine.ProcessCommands;
import dev.labrys.cluster.watch.ExitWatch;
import dev.labrys.cluster.watch.NodeLog;
import dev.labrys.cluster.watch.Readiness;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.UnexpectedExit;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.jspecify.annotations.Nullable;
import org.testcontainers.images.builder.Transferable;

/// A node in a container, which is created when the node is first started, and replaced when its
/// image or its command changes.
final class NodeContainer implements MachineNode {

  private static final int TIMEOUT_SECONDS = 30;
  private static final long LOG_TIMEOUT_MILLIS = 5_000;

  private final Engine engine;

  private final NodeId node;

  /// The resources of the node that outlive its container; null if the container was adopted.
  private final @Nullable NodeSlot slot;

  private final NodeLog log;
  private @Nullable Definition definition;
  private volatile @Nullable String id;
  private @Nullable ContainerOutput output;
  private final ExitWatch exits = new ExitWatch(this::exit);

  /// The time of the last start, as reported by the engine.
  private Optional<String> startTime = Optional.empty();

  /// What a container was created from.
  private record Definition(Image image, ImageDefaults defaults, Launch launch) {}

  NodeContainer(Engine engine, NodeSlot slot, NodeLog log) {
    this(engine, slot.node(), slot, log);
  }

  private NodeContainer(Engine engine, NodeId node, @Nullable NodeSlot slot, NodeLog log) {
    this.node = node;
    this.engine = engine;
    this.slot = slot;

    this.log = log;
  }

  /// Returns the node in a container that another program creates for this run.
  static NodeContainer adopt(Engine engine, NodeId node, String container, NodeLog log) {
    NodeContainer adopted = new NodeContainer(engine, node, null, log);
    adopted.id = container;
    return adopted;
  }

  private NodeSlot slot() {
    return Objects.requireNonNull(slot, "the container was adopted");
  }

  @Override
  public NodeLog log() {
    return log;
  }

  @Override
  public Path data() {
    return slot == null ? Path.of("/") : slot.image().data();
  }

  /// Returns the folder of the volume, if it is on this machine and readable by this user.
  @Override
  public Optional<Path> hostData() throws IOException {
    if (slot == null) {
      return Optional.empty();
    }
    if (slot.volume().startsWith("/")) {
      return Optional.of(Path.of(slot().volume()));
    }
    String folder =
        call(
            "inspect the volume of",
            () -> client().inspectVolumeCmd(slot().volume()).exec().getMountpoint());
    return Optional.of(Path.of(folder)).filter(Files::isDirectory);
  }

  @Override
  public Path events() {
    return slot != null && slot.mounts().containsKey(NewContainer.EVENTS)
        ? NewContainer.EVENTS
        : NodeSetup.NO_EVENTS;
  }

  @Override
  public Path templates() {
    return Path.of("/labrys-templates");
  }

  @Override
  public NodeState state() throws IOException {
    return inspect()
        .filter(NodeContainer::isRunning)
        .map(found -> Boolean.TRUE.equals(found.getPaused()) ? NodeState.PAUSED : NodeState.RUNNING)
        .orElse(NodeState.STOPPED);
  }

  private Optional<ContainerState> inspect() throws IOException {
    String container = id;
    if (container == null) {
      return Optional.empty();
    }
    return Engine.lookUp(
        "inspect " + node, () -> client().inspectContainerCmd(container).exec().getState());
  }

  private String requireId() {
    return Objects.requireNonNull(id, "the container has not been started");
  }

  /// Returns the running processes, if they run on this machine.
  List<ProcessHandle> processes() throws IOException {
    long pid = inspect().flatMap(found -> Optional.ofNullable(found.getPidLong())).orElse(0L);
    if (pid == 0 || !engine.isLocal()) {
      return List.of();
    }
    ProcessHandle first = member(pid, requireId());
    return Stream.concat(Stream.of(first), first.descendants()).toList();
  }

  /// Returns the process of a container with the engine's PID `pid`.
  ///
  /// If this runner is in a container, its PIDs differ from the engine's, and `pid` may belong to
  /// an unrelated process.
  ///
  /// @throws IOException if the kernel does not confirm that the process belongs to the container
  static ProcessHandle member(long pid, String container) throws IOException {
    Optional<ProcessHandle> found = ProcessHandle.of(pid);
    Path cgroupFile = Path.of("/proc", Long.toString(pid), "cgroup");
    if (found.isEmpty() || !Files.readString(cgroupFile).contains(container)) {
      throw new IOException(
          ("process %d does not belong to the container: run labrys on the Docker host, not in"
                  + " a container")
              .formatted(pid));
    }
    return found.get();
  }

  /// Returns the running processes; none if the engine does not respond.
  Stream<ProcessHandle> visibleProcesses() {
    try {
      return processes().stream();
    } catch (IOException e) {
      return Stream.empty();
    }
  }

  /// Starts the node without waiting until it is ready.
  void start(Image image, Launch launch) throws IOException {
    awaitLog();
    exits.expectExit();
    if (definition == null
        || !definition.image().equals(image)
        || !definition.launch().equals(launch)) {
      remove();
      definition = new Definition(image, ImageDefaults.of(engine, image), launch);
    }
    log.begin(launch.ready());
    ContainerOutput newOutput = new ContainerOutput(log);
    try {
      String container = id;
      id = container == null ? create(definition, newOutput) : restart(container, newOutput);
    } catch (IOException e) {
      newOutput.close();
      throw e;
    }
    output = newOutput;
    markStarted();
  }

  /// Captures the output of the next start of an adopted container.
  void expectStart(Readiness ready) throws IOException {
    awaitLog();
    exits.expectExit();
    log.begin(ready);
    ContainerOutput newOutput = new ContainerOutput(log);
    output = newOutput;
    try {
      id =
          call(
              "attach to",
              () -> {
                attach(requireId(), newOutput);
                return client().inspectContainerCmd(requireId()).exec().getId();
              });
    } catch (IOException e) {
      newOutput.close();
      throw e;
    }
  }

  /// Starts an adopted container without waiting until it is ready.
  void startAgain(Readiness ready) throws IOException {
    expectStart(ready);
    call("start", () -> client().startContainerCmd(requireId()).exec());
    markStarted();
  }

  /// Returns whether the container has passed its health check, or has none.
  boolean isHealthy() throws IOException {
    return inspect().map(ContainerState::getHealth).stream()
        .allMatch(health -> "healthy".equals(health.getStatus()));
  }

  /// Makes an exit unexpected from now on.
  void markStarted() throws IOException {
    startTime = inspect().map(ContainerState::getStartedAt);
    exits.markStarted();
  }

  /// Removes the stopped container, if there is one. The data volume has a name, so it remains.
  private void remove() throws IOException {
    String container = id;
    if (container != null) {
      id = null;
      call(
          "remove the container of",
          () -> client().removeContainerCmd(container).withRemoveVolumes(true).exec());
    }
  }

  @Override
  public String execute(List<String> command, Duration timeout) throws IOException {
    ContainerHost host = new ContainerHost(engine, node.name(), requireId());
    // The engine runs no command in a container that is stopped or paused.
    return MachineNode.output(
        (state() == NodeState.RUNNING ? host : host.twin()).command(command), timeout);
  }

  @Override
  public OptionalLong hostPid() throws IOException {
    return processes().stream().mapToLong(ProcessHandle::pid).findFirst();
  }

  /// The server is the first process of its container, unless the engine has started an init
  /// process.
  @Override
  public OptionalLong pid() throws IOException {
    if (state() == NodeState.STOPPED) {
      return OptionalLong.empty();
    }
    if (slot == null || !slot.image().equals(HostImage.IMAGE)) {
      return OptionalLong.of(1);
    }
    Path status = Path.of("/proc", Long.toString(processes().get(1).pid()), "status");
    return Files.readAllLines(status, StandardCharsets.ISO_8859_1).stream()
        .filter(line -> line.startsWith("NSpid:"))
        .mapToLong(line -> ProcessCommands.parse(line).getLast())
        .findFirst();
  }

  @Override
  public boolean awaitExit(long millis) {
    return output == null || output.awaitEnd(millis);
  }

  @Override
  public List<UnexpectedExit> takeUnexpectedExits() {
    return exits.take();
  }

  /// Returns the exit of the node, if any. An external restart also counts as an exit.
  @Override
  public Optional<UnexpectedExit> exit() {
    if (output == null || !output.awaitEnd(0)) {
      return Optional.empty();
    }
    try {
      Optional<ContainerState> found = inspect();
      boolean isRunning = found.filter(NodeContainer::isRunning).isPresent();
      if (isRunning && found.map(ContainerState::getStartedAt).equals(startTime)) {
        return Optional.empty();
      }
      OptionalInt code =
          isRunning
              ? OptionalInt.empty()
              : found.map(ContainerState::getExitCodeLong).stream()
                  .mapToInt(Math::toIntExact)
                  .findFirst();
      boolean isMemoryKill = !isRunning && found.filter(NodeContainer::isMemoryKill).isPresent();
      return Optional.of(new UnexpectedExit(code, isMemoryKill, log.tailWithStackTraces()));
    } catch (IOException e) {
      // Retried on the next call.
      return Optional.empty();
    }
  }

  private static boolean isRunning(ContainerState state) {
    return Boolean.TRUE.equals(state.getRunning());
  }

  private static boolean isMemoryKill(ContainerState state) {
    return Boolean.TRUE.equals(state.getOOMKilled());
  }

  private String create(Definition from, ContainerOutput listener) throws IOException {
    Launch launch = from.launch();
    Launch resolved =
        new Launch(from.defaults().resolve(launch.command()), launch.environment(), launch.ready());
    NewContainer container =
        new NewContainer(engine, slot().with(from.image()), resolved, id -> prepare(id, listener));
    return call(
        "start",
        () -> {
          container.start();
          return container.getContainerId();
        });
  }

  private String restart(String container, ContainerOutput listener) throws IOException {
    return call(
        "start",
        () -> {
          prepare(container, listener);
          client().startContainerCmd(container).exec();
          return container;
        });
  }

  private void prepare(String container, ContainerOutput listener) {
    Definition from = Objects.requireNonNull(definition);
    if (from.defaults().hasUser() || !from.launch().files().isEmpty()) {
      copyFiles(container, from);
    }
    attach(container, listener);
  }

  /// Writes the configuration files, and makes the data folder, which belongs to root, writable for
  /// the image's user. Extracting an archive does this without any program in the image.
  private void copyFiles(String container, Definition from) {
    TarArchiveEntry folder = new TarArchiveEntry(data() + "/");
    folder.setMode(TarArchiveEntry.DEFAULT_DIR_MODE | 0777);
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    try (TarArchiveOutputStream out = new TarArchiveOutputStream(archive)) {
      if (from.defaults().hasUser()) {
        out.putArchiveEntry(folder);
        out.closeArchiveEntry();
      }
      from.launch()
          .files()
          .forEach((name, text) ->
              Transferable.of(text).transferTo(out, templates().resolve(name).toString()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    client()
        .copyArchiveToContainerCmd(container)
        .withRemotePath("/")
        .withTarInputStream(new ByteArrayInputStream(archive.toByteArray()))
        .exec();
  }

  /// Attaches to the output of a container. Called before it starts, so that no output is missed or
  /// repeated.
  private void attach(String container, ContainerOutput listener) {
    client()
        .attachContainerCmd(container)
        .withStdOut(true)
        .withStdErr(true)
        .withFollowStream(true)
        .exec(listener);
    try {
      if (!listener.awaitStarted(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        throw new UncheckedIOException(new IOException("timed out attaching to the container"));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public String describeExit() throws IOException {
    Optional<ContainerState> found = inspect();
    if (found.isEmpty()) {
      return "was not started";
    }
    ContainerState state = found.get();
    if (isRunning(state)) {
      return "is still running";
    }
    return isMemoryKill(state)
        ? "was killed for exceeding its memory limit"
        : "exited with code " + state.getExitCodeLong();
  }

  @Override
  public boolean stop() throws IOException {
    resume();
    if (state() == NodeState.RUNNING) {
      exits.expectShutdown();
      String signal =
          call(
              "inspect",
              () ->
                  (String)
                      client()
                          .inspectContainerCmd(requireId())
                          .exec()
                          .getConfig()
                          .getRawValues()
                          .getOrDefault("StopSignal", "TERM"));
      send("stop", signal);
      if (!Await.untilUninterruptibly(
          ProcessCommands.STOP_TIMEOUT, () -> awaitExit(0) && state() == NodeState.STOPPED)) {
        return false;
      }
    }
    kill();
    return true;
  }

  @Override
  public void expectShutdown() {
    exits.expectShutdown();
  }

  @Override
  public void kill() throws IOException {
    if (state() == NodeState.STOPPED) {
      awaitLog();
      exits.expectExit();
      return;
    }
    exits.expectExit();
    send("kill", "KILL");
    call(
        "kill",
        () ->
            client()
                .waitContainerCmd(requireId())
                .exec(new WaitContainerResultCallback())
                .awaitStatusCode(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    awaitLog();
  }

  private void send(String verb, String signal) throws IOException {
    call(
        verb,
        () -> {
          try {
            client().killContainerCmd(requireId()).withSignal(signal).exec();
          } catch (ConflictException | NotModifiedException e) {
            // It exited on its own in the meantime.
          }
          return signal;
        });
  }

  /// Waits until the remaining output has arrived.
  private void awaitLog() throws IOException {
    if (!awaitExit(LOG_TIMEOUT_MILLIS)) {
      throw new IOException("%s has exited, but its output is incomplete".formatted(node));
    }
  }

  @Override
  public void pause() throws IOException {
    if (state() == NodeState.RUNNING) {
      call("pause", () -> client().pauseContainerCmd(requireId()).exec());
    }
  }

  @Override
  public void resume() throws IOException {
    if (state() == NodeState.PAUSED) {
      call("resume", () -> client().unpauseContainerCmd(requireId()).exec());
    }
  }

  private <T extends @Nullable Object> T call(String verb, Supplier<T> request) throws IOException {
    return Engine.call("%s %s".formatted(verb, node), request);
  }

  private DockerClient client() {
    return engine.client();
  }
}
