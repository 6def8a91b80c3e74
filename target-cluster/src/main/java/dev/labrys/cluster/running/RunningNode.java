package dev.labrys.cluster.running;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Timeline;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.BestEffort;
import dev.labrys.cluster.host.RunTag;
import dev.labrys.cluster.host.ShellWords;
import dev.labrys.cluster.running.ClusterFile.ShellCommand;
import dev.labrys.history.record.NodeState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;

/// A node of a running cluster, controlled by the commands in its [ClusterFile].
///
/// Before a fault is injected, the command that undoes it is registered with an [UndoTimer]. A
/// command may succeed and yet miss the server, so an action fails unless the node falls silent.
final class RunningNode {
  private static final String NETWORK = "network";

  /// The time that a node has to start, which is shorter than the nemesis's timeout for an action.
  private static final Duration START_TIMEOUT = Duration.ofSeconds(45);

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration REACTION_TIMEOUT = Duration.ofSeconds(1);

  private final ClusterFile file;
  private final NodeId id;
  private final ClusterFile.Host host;
  private final RunTag run;
  private final BooleanSupplier reportsStatus;

  /// Whether the node has ever [reacted][Address#reacts]. Otherwise, its silence proves nothing.
  private boolean hasReacted;

  private final Map<Shell, UndoTimer> timers = new ConcurrentHashMap<>();

  private final BlockingQueue<String> remarks = new LinkedBlockingQueue<>();
  private volatile NodeState state = NodeState.RUNNING;

  /// Whether an action has failed, so that the actual state may differ from `state`.
  private boolean isStateUncertain;

  private final Optional<Pod> pod;

  /// The ID of the container that was killed last; empty once Kubernetes has restarted it.
  private String killedContainer = "";

  /// The network namespace of the pod to which `linkRules` was applied.
  private String linkSandbox = "";

  /// Held while links change. Actions use a separate lock because a starting node may not respond
  /// until its links are healed.
  private final Object linkLock = new Object();

  /// The script that was last applied to the links; empty if they are healthy.
  private String linkRules = "";

  /// @param reportsStatus checks whether the node reports its status; true if it never has
  RunningNode(
      ClusterFile file, NodeId id, Optional<Pod> pod, RunTag run, BooleanSupplier reportsStatus) {
    this.file = file;
    this.id = id;
    this.host = file.host(id);
    this.run = run;
    this.reportsStatus = reportsStatus;
    this.pod = pod;
  }

  private Optional<ShellCommand> command(NodeCommand command) throws IOException {
    return pod.isPresent() ? pod.get().command(command) : file.command(command, id);
  }

  private ShellCommand healLinksCommand() throws IOException {
    if (file.hasProxies()) {
      return new ShellCommand(Shell.near(host), ProxyRules.undo(id, host));
    }
    Shell shell = pod.isPresent() ? pod.get().shell() : new Shell(host.shell());
    return new ShellCommand(shell, asRoot(file, PacketRules.undo()));
  }

  /// Returns the state that the actions have caused, unless Kubernetes is replacing the pod. A
  /// container that exits in its pod is still expected to run.
  NodeState state() {
    return pod.filter(each -> each.state().isGone()).isPresent() ? NodeState.STOPPED : state;
  }

  List<String> takeRemarks() {
    List<String> drained = new ArrayList<>();
    remarks.drainTo(drained);
    return drained;
  }

  void remark(String text) {
    remarks.add(text);
  }

  synchronized void act(NodeAction action) throws IOException {
    NodeState targetState = action.after(state);
    if (targetState == state && !isStateUncertain) {
      return;
    }
    if (pod.isPresent()) {
      // The container may have been restarted since it was last seen.
      pod.get().refresh();
    }
    boolean wasUncertain = isStateUncertain;
    isStateUncertain = true;
    switch (action) {
      case START -> start();
      case STOP -> terminate(command(NodeCommand.STOP).isPresent());
      case KILL -> terminate(false);
      case PAUSE -> halt(NodeCommand.PAUSE, NodeCommand.RESUME);
      case RESUME -> resume(state != NodeState.PAUSED);
      case CUT_POWER ->
          throw new UnsupportedOperationException(
              "power loss is not supported for running clusters");
    }
    state = targetState;
    // A command that reported failure may still have killed the node, so only a start clears the
    // flag.
    isStateUncertain = wasUncertain && action != NodeAction.START;
  }

  private void start() throws IOException {
    if (pod.isPresent() && !pod.get().awaitRestart(killedContainer)) {
      return;
    }
    killedContainer = "";
    Optional<ShellCommand> start = command(NodeCommand.START);
    if (start.isPresent()) {
      start.get().run();
    }
    if (!Await.until(START_TIMEOUT, this::responds)) {
      throw new IOException(
          "%s does not respond at %s; %s"
              .formatted(
                  id,
                  host.client(),
                  start
                      .map(command -> "to start it manually: " + command.commandLine())
                      .orElse(
                          pod.isPresent()
                              ? "Kubernetes has restarted it"
                              : "no 'start' command is configured, so it must restart"
                                  + " automatically")));
    }
    disarm(NodeCommand.START);
    disarm(NodeCommand.RESUME);
  }

  /// @param graceful whether to use the `stop` command instead of `kill`
  private void terminate(boolean graceful) throws IOException {
    if (state == NodeState.PAUSED) {
      resume(true);
    }
    String container = pod.map(each -> each.state().containerId()).orElse("");
    halt(graceful ? NodeCommand.STOP : NodeCommand.KILL, NodeCommand.START);
    killedContainer = container;
  }

  /// Runs a command that ends or pauses the server, and waits until its effect can be seen.
  private void halt(NodeCommand command, NodeCommand undo) throws IOException {
    if (pod.isPresent()) {
      // The commands for pods verify the state of the processes.
      inject(command, undo);
      return;
    }
    hasReacted = hasReacted || Await.until(REACTION_TIMEOUT, host.client()::reacts);
    try (Address.Connection connection = host.client().connect()) {
      boolean isPause = command == NodeCommand.PAUSE;
      boolean wasConnected = connection.isOpen();
      inject(command, undo);
      // A supervisor may restart the server before its absence can be seen.
      boolean hasExited = !isPause && wasConnected && !connection.isOpen();
      if (!hasExited
          && !Await.until(isPause ? REACTION_TIMEOUT : STOP_TIMEOUT, () -> !responds())) {
        throw new IOException(
            ("the '%s' command had no visible effect at %s: check that it reaches the server,"
                    + " and that this is the address of the node itself, and not of a proxy")
                .formatted(command, host.client()));
      }
    }
  }

  /// Returns whether the node shows every sign of life that it has shown before. No single sign is
  /// enough, because a proxy may accept connections, and a gateway may repeat the last status.
  private boolean responds() {
    return host.client().isOpen()
        && (!hasReacted || host.client().reacts())
        && reportsStatus.getAsBoolean();
  }

  /// @param ignoreFailure whether the command may fail because the node might not be paused
  private void resume(boolean ignoreFailure) throws IOException {
    if (pod.isPresent() && !ignoreFailure && !pod.get().state().isRunning()) {
      remarks.add("Kubernetes terminated %s while it was paused".formatted(id));
      start();
      return;
    }
    Optional<ShellCommand> resume = command(NodeCommand.RESUME);
    if (resume.isEmpty()) {
      return;
    }
    try {
      resume.get().run();
    } catch (IOException e) {
      if (ignoreFailure) {
        return;
      }
      throw new IOException(
          "%s can't be resumed: %s; to resume it manually: %s"
              .formatted(id, e.getMessage(), resume.get().commandLine()),
          e);
    }
    disarm(NodeCommand.RESUME);
  }

  private ShellCommand required(NodeCommand command) throws IOException {
    return command(command)
        .orElseThrow(() -> new IOException("%s has no command '%s'".formatted(id, command)));
  }

  /// Arms a timer with `undo`, if there is such a command, and then runs `command`.
  private void inject(NodeCommand command, NodeCommand undo) throws IOException {
    ShellCommand fault = required(command);
    Optional<ShellCommand> undoCommand = command(undo);
    if (undoCommand.isPresent()) {
      UndoTimer timer = timer(undoCommand.get().shell());
      timer.arm(undo.toString(), undoCommand.get().text());
      timer.check(undo.toString());
      if (undoCommand.get().shell().equals(fault.shell())) {
        timer.inject(undo.toString(), fault.text());
        return;
      }
    }
    fault.run();
  }

  private void disarm(NodeCommand undo) throws IOException {
    for (UndoTimer timer : timers()) {
      timer.disarm(undo.toString());
    }
  }

  /// Returns the timers, without those that ended with a replaced pod.
  private Collection<UndoTimer> timers() {
    pod.ifPresent(each -> timers.keySet().removeIf(shell -> !each.isCurrent(shell)));
    return timers.values();
  }

  private UndoTimer timer(Shell location) {
    return timers.computeIfAbsent(
        location, shell -> new UndoTimer(shell, file.name(), id, run, file.healTimeout()));
  }

  /// Applies network faults to this node.
  ///
  /// @param rules the script that applies them; empty to heal all links
  void setLinks(String rules) throws IOException {
    synchronized (linkLock) {
      if (pod.isPresent()) {
        PodState current = pod.get().state();
        if (!current.sandbox().equals(linkSandbox)) {
          linkRules = "";
          linkSandbox = current.sandbox();
        }
        if (current.isGone()) {
          // Its replacement gets the rules when it appears.
          linkRules = "";
          return;
        }
      }
      if (!rules.equals(linkRules)) {
        replaceLinkRules(rules);
      }
    }
  }

  private void replaceLinkRules(String desired) throws IOException {
    ShellCommand healLinksCommand = healLinksCommand();
    UndoTimer timer = timer(healLinksCommand.shell());
    // Forces a retry if this attempt fails.
    linkRules = "?";
    if (desired.isEmpty()) {
      healLinksCommand.run();
      timer.disarm(NETWORK);
    } else {
      timer.arm(NETWORK, healLinksCommand.text());
      timer.check(NETWORK);
      timer.inject(NETWORK, desired);
    }
    linkRules = desired;
  }

  /// Returns `script` as a command that runs as root.
  static String asRoot(ClusterFile file, String script) {
    return file.asRoot().isEmpty() ? script : file.asRoot() + " sh -c " + ShellWords.quote(script);
  }

  /// Sends a heartbeat to all timers of this node.
  void renew() {
    for (UndoTimer timer : timers()) {
      try {
        if (!timer.renew()) {
          remarks.add(
              "the faults of %s were undone by their timer because the runner's heartbeat was late"
                  .formatted(id));
        }
      } catch (IOException e) {
        // Either the next heartbeat succeeds or the timer undoes the faults.
      }
    }
  }

  /// Restores the node and its links, and removes its timers.
  void close() throws IOException {
    BestEffort.forEach(
        List.<Timeline.Work>of(
            () -> setLinks(""),
            () -> act(NodeAction.RESUME),
            () -> act(NodeAction.START),
            this::removeTimers),
        Timeline.Work::perform);
  }

  /// Removes the timers, unless they still have to undo something.
  private synchronized void removeTimers() throws IOException {
    synchronized (linkLock) {
      if (state == NodeState.RUNNING && !isStateUncertain && linkRules.isEmpty()) {
        BestEffort.forEach(timers(), UndoTimer::close);
      }
    }
  }

  /// Writes the log of the node since `start` to `target`.
  void saveLog(String start, Path target) throws IOException {
    Optional<ShellCommand> log = command(NodeCommand.LOG);
    if (log.isPresent()) {
      log.get().shell().save(log.get().text().replace("{start}", start), target);
    }
  }
}
