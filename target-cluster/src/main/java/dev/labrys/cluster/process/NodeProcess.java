package dev.labrys.cluster.process;

import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.Host;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.cluster.host.ProcessGuard;
import dev.labrys.cluster.host.ShellHost;
import dev.labrys.cluster.machine.MachineNode;
import dev.labrys.cluster.machine.NodeHostLocation;
import dev.labrys.cluster.machine.PreparedHostAction;
import dev.labrys.cluster.machine.ProcessCommands;
import dev.labrys.cluster.watch.ExitWatch;
import dev.labrys.cluster.watch.NodeLog;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.UnexpectedExit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A node that runs as a process group, on this machine or on another.
final class NodeProcess implements MachineNode {
  /// How often the size of the log is checked.
  private static final long TRIM_INTERVAL_MILLIS = 100;

  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);

  private final NodeId node;
  private final ShellHost host;
  private final NodeHostLocation home;
  private final NodeLog log;
  private final OwnerTag owner;
  private final UnaryOperator<List<String>> inNamespace;
  private final ExitWatch exits = new ExitWatch(this::exit);
  private volatile @Nullable NodeSession session;
  private volatile boolean isPaused;
  private volatile Map<String, String> environment = Map.of();
  private @Nullable ScheduledExecutorService trimmer;

  /// Creates a stopped node.
  ///
  /// @param owner the tag of its processes
  /// @param inNamespace prepares a command for the node's host and namespaces
  NodeProcess(
      NodeId node,
      NodeHostLocation home,
      NodeLog log,
      OwnerTag owner,
      UnaryOperator<List<String>> inNamespace) {
    this.node = node;
    this.host = (ShellHost) home.lease().host();
    this.home = home;
    this.log = log;
    this.owner = owner;
    this.inNamespace = inNamespace;
  }

  @Override
  public NodeLog log() {
    return log;
  }

  @Override
  public Path data() {
    return home.folder().resolve(node.name());
  }

  /// The events of a node on another machine have the times of another clock.
  @Override
  public Path events() {
    return home.isLocal() ? home.folder().resolve(node.name() + ".events") : NodeSetup.NO_EVENTS;
  }

  @Override
  public Path templates() {
    return home.folder().resolve(node.name() + ".templates");
  }

  @Override
  public NodeState state() {
    if (awaitExit(0)) {
      return NodeState.STOPPED;
    }
    return isPaused ? NodeState.PAUSED : NodeState.RUNNING;
  }

  @Override
  public OptionalLong hostPid() {
    NodeSession current = session;
    return current == null ? OptionalLong.empty() : current.pid();
  }

  /// Starts the process without waiting until it is ready.
  void start(Launch launch) throws IOException {
    exits.expectExit();
    cleanUp();
    home.lease().requireHeld();
    for (Map.Entry<String, String> file : launch.files().entrySet()) {
      host.write(templates().resolve(file.getKey()), file.getValue());
    }
    log.begin(launch.ready());
    environment = launch.environment();
    session =
        new NodeSession(
            builder(NodeSession.command(data(), withEnvironment(launch.command()))), log.file());
    isPaused = false;
    exits.markStarted();
    startTrimming();
  }

  private List<String> withEnvironment(List<String> command) {
    List<String> words = new ArrayList<>(List.of("env", OwnerTag.VARIABLE + "=" + owner));
    environment.forEach((name, value) -> words.add(name + "=" + value));
    words.addAll(command);
    return inNamespace.apply(words);
  }

  private ProcessBuilder builder(List<String> command) {
    ProcessBuilder builder = host.builder(command);
    if (home.isLocal()) {
      builder.environment().keySet().removeIf(name -> !NodeEnvironment.isDefault(name));
    }
    return builder;
  }

  /// Runs a command with the node's environment. It does not run in the data folder, which it would
  /// keep from being unmounted.
  @Override
  public String execute(List<String> command, Duration timeout) throws IOException {
    home.lease().requireHeld();
    List<String> words =
        Host.FILES.command("run_in", home.folder(), ProcessGuard.guarded(withEnvironment(command)));
    return MachineNode.output(new ExternalCommand(builder(words)).keepInputOpen(), timeout);
  }

  private void startTrimming() {
    trimmer =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("trim-log-" + node).daemon().factory());
    var _ =
        trimmer.scheduleWithFixedDelay(
            this::trimLog, TRIM_INTERVAL_MILLIS, TRIM_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void trimLog() {
    try {
      log.trim();
    } catch (IOException e) {
      // Retried at the next check. The final trim, after the process exits, reports the error.
    }
  }

  @Override
  public boolean awaitExit(long millis) {
    NodeSession current = session;
    return current == null
        || Await.untilUninterruptibly(Duration.ofMillis(millis), () -> current.exit().isPresent());
  }

  @Override
  public String describeExit() {
    return Optional.ofNullable(session)
        .map(current ->
            current
                .exit()
                .map(exit -> "exited with code " + exit.code())
                .orElse("is still running"))
        .orElse("was not started");
  }

  @Override
  public List<UnexpectedExit> takeUnexpectedExits() {
    return exits.take();
  }

  /// A node whose host is lost has not been seen to exit.
  @Override
  public Optional<UnexpectedExit> exit() {
    Optional<NodeSession.Exit> ended = Optional.ofNullable(session).flatMap(NodeSession::exit);
    // A lost lease ends the node, so it is examined second.
    if (home.lease().isLost()) {
      return Optional.empty();
    }
    return ended.map(exit ->
        new UnexpectedExit(
            OptionalInt.of(exit.code()), exit.isMemoryKill(), log.tailWithStackTraces()));
  }

  @Override
  public void expectShutdown() {
    exits.expectShutdown();
  }

  @Override
  public boolean stop() throws IOException {
    exits.expectShutdown();
    OptionalLong pid = hostPid();
    if (session != null && pid.isPresent()) {
      session.keepChildren();
      isPaused = false;
      if (!home.run(ProcessCommands.stop(pid.getAsLong())).isEmpty()) {
        return false;
      }
      awaitExit(EXIT_TIMEOUT.toMillis());
    }
    kill();
    return true;
  }

  @Override
  public void kill() throws IOException {
    exits.expectExit();
    signal(ProcessCommands.Action.DESTROY);
    if (!awaitExit(EXIT_TIMEOUT.toMillis())) {
      throw new IOException("%s was killed, but its exit was not reported".formatted(node));
    }
    cleanUp();
  }

  /// Returns a tripwire that suspends the node, which must be running.
  PreparedHostAction prepareSuspension() {
    return Objects.requireNonNull(session)::suspend;
  }

  /// Suspends all processes and waits until they have stopped. After a timeout, another call
  /// resumes waiting.
  @Override
  public void pause() throws IOException {
    isPaused = true;
    signal(ProcessCommands.Action.PAUSE);
  }

  @Override
  public void resume() throws IOException {
    if (isPaused) {
      signal(ProcessCommands.Action.RESUME);
    }
    isPaused = false;
  }

  private void signal(ProcessCommands.Action action) throws IOException {
    OptionalLong pid = hostPid();
    if (pid.isPresent()) {
      home.run(action.on(List.of(pid.getAsLong())));
    }
  }

  /// Ends the session, which kills the process group even if the host can't run commands.
  void cleanUp() throws IOException {
    NodeSession ended = session;
    session = null;
    if (ended != null) {
      ended.close();
    }
    if (trimmer != null) {
      trimmer.close();
      trimmer = null;
      log.trim();
    }
  }
}
