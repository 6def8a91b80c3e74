package dev.labrys.cluster.process;

import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.ProcessGuard;
import dev.labrys.cluster.host.RunTag;
import dev.labrys.cluster.machine.MachineNode;
import dev.labrys.cluster.machine.Suspension;
import dev.labrys.cluster.watch.ExitWatch;
import dev.labrys.cluster.watch.NodeLog;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.UnexpectedExit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A node that runs as a local process group, which terminates with this JVM even if the JVM is
/// killed.
final class NodeProcess implements MachineNode {

  /// How often the size of the log is checked.
  private static final long TRIM_INTERVAL_MILLIS = 100;

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  private final NodeId node;
  private final Path folder;
  private final NodeLog log;
  private final RunTag owner;
  private volatile @Nullable Process process;
  private boolean isPaused;
  private volatile Map<String, String> environment = Map.of();
  private @Nullable ScheduledExecutorService trimmer;

  private final ExitWatch exits = new ExitWatch(this::exit);

  /// The machine's OOM kill count when the process was started.
  private long memoryKills;

  /// Creates a stopped node.
  ///
  /// @param folder the run folder
  NodeProcess(NodeId node, Path folder, RunTag owner, List<String> crashMessages) {
    this.node = node;
    this.folder = folder;
    this.log = new NodeLog(folder.resolve(node.name() + ".log"), crashMessages);
    this.owner = owner;
  }

  @Override
  public NodeLog log() {
    return log;
  }

  @Override
  public Path data() {
    return folder.resolve(node.name());
  }

  @Override
  public Path events() {
    return folder.resolve(node.name() + ".events");
  }

  @Override
  public Path templates() {
    return folder.resolve(node.name() + ".templates");
  }

  @Override
  public NodeState state() {
    if (process == null || !process.isAlive()) {
      return NodeState.STOPPED;
    }
    return isPaused ? NodeState.PAUSED : NodeState.RUNNING;
  }

  /// Starts the process without waiting until it is ready.
  ///
  /// @param command the complete command, derived from that of `launch`
  void start(Launch launch, List<String> command) throws IOException {
    exits.expectExit();
    cleanUp();
    Files.createDirectories(data());
    for (Map.Entry<String, String> file : launch.files().entrySet()) {
      Files.writeString(
          Files.createDirectories(templates()).resolve(file.getKey()), file.getValue());
    }
    log.begin(launch.ready());
    environment = launch.environment();
    ProcessBuilder builder =
        guarded(command)
            .directory(data().toFile())
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.file().toFile()));
    memoryKills = countMemoryKills();
    Process started = builder.start();
    ProcessGuard.awaitStart(started);
    process = started;
    isPaused = false;
    exits.markStarted();
    startTrimming();
  }

  private ProcessBuilder guarded(List<String> command) {
    ProcessBuilder builder = ProcessGuard.builder(command);
    builder.environment().keySet().removeIf(name -> !NodeEnvironment.isDefault(name));
    builder.environment().putAll(environment);
    builder.environment().put(RunTag.VARIABLE, owner.text());
    return builder.redirectErrorStream(true);
  }

  /// Runs a command with the node's environment. It does not run in the data folder, which it would
  /// keep from being unmounted.
  String execute(List<String> command, Duration timeout) throws IOException {
    try {
      return new ExternalCommand(guarded(command).directory(folder.toFile()))
          .keepInputOpen()
          .timeout(timeout)
          .interruptible()
          .output();
    } catch (ExternalCommand.FailedException e) {
      throw new IOException("the command %s: %s".formatted(e.reason(), e.lastOutput()), e);
    }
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
    try {
      return process == null || process.waitFor(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return state() == NodeState.STOPPED;
    }
  }

  @Override
  public String describeExit() {
    if (process == null) {
      return "was not started";
    }
    return process.isAlive() ? "is still running" : "exited with code " + process.exitValue();
  }

  @Override
  public List<UnexpectedExit> takeUnexpectedExits() {
    return exits.take();
  }

  @Override
  public Stream<ProcessHandle> visibleProcesses() {
    return Optional.ofNullable(process).stream()
        .flatMap(first -> Stream.concat(Stream.of(first.toHandle()), first.descendants()))
        .filter(each -> each.isAlive() && !ProcessGuard.isGuard(each));
  }

  @Override
  public Optional<UnexpectedExit> exit() {
    if (process == null || process.isAlive()) {
      return Optional.empty();
    }
    int code = process.exitValue();
    boolean isMemoryKill = code == UnexpectedExit.KILLED && countMemoryKills() > memoryKills;
    return Optional.of(
        new UnexpectedExit(OptionalInt.of(code), isMemoryKill, log.tailWithStackTraces()));
  }

  /// Returns the OOM kills on this machine since boot; 0 if the kernel does not report them.
  private static long countMemoryKills() {
    try (Stream<String> lines = Files.lines(Path.of("/proc/vmstat"))) {
      return lines
          .filter(line -> line.startsWith("oom_kill "))
          .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
          .sum();
    } catch (IOException e) {
      return 0;
    }
  }

  /// Sends `SIGTERM` to the main process, then to any that it left behind, such as the child of a
  /// launcher script. Processes that do not exit in time are killed.
  @Override
  public void stop() throws IOException {
    if (process == null) {
      return;
    }
    exits.expectShutdown();
    resume();
    ProcessGuard.delay(process);
    long deadline = System.nanoTime() + STOP_TIMEOUT.toNanos();
    ProcessGroup group = new ProcessGroup(process.toHandle());
    process.toHandle().destroy();
    if (awaitExit(STOP_TIMEOUT.toMillis()) && group.hasMember()) {
      group.sendIfAlive(Signal.TERM);
      group.awaitExit(deadline);
    }
    kill();
  }

  @Override
  public void kill() throws IOException {
    exits.expectExit();
    if (process != null) {
      new ProcessGroup(process.toHandle()).kill();
      process.onExit().join();
    }
    cleanUp();
  }

  @Override
  public void expectShutdown() {
    exits.expectShutdown();
  }

  /// Like [#halt], but faster, and without any waiting.
  void suspend() {
    if (process != null) {
      Suspension.suspend(process.toHandle());
      exits.expectExit();
    }
  }

  @Override
  public void halt() throws IOException {
    if (process != null) {
      exits.expectExit();
      new ProcessGroup(process.toHandle()).halt();
    }
  }

  /// Suspends all processes and waits until they have stopped. After a timeout, another call
  /// resumes waiting.
  @Override
  public void pause() throws IOException {
    if (process != null && state() != NodeState.STOPPED) {
      ProcessGroup group = new ProcessGroup(process.toHandle());
      group.send(Signal.STOP);
      isPaused = true;
      group.awaitStopped();
    }
  }

  @Override
  public void resume() throws IOException {
    if (process != null && state() == NodeState.PAUSED) {
      new ProcessGroup(process.toHandle()).send(Signal.CONT);
    }
    isPaused = false;
  }

  /// Cleans up after the process has exited. By then the JVM has closed the pipe, which terminates
  /// the guard.
  private void cleanUp() throws IOException {
    process = null;

    if (trimmer != null) {
      trimmer.close();
      trimmer = null;
      log.trim();
    }
  }
}
