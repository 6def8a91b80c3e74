package dev.labrys.cluster.existing;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.cluster.host.ShellWords;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.machine.KernelLinks;
import dev.labrys.cluster.machine.MachineNode;
import dev.labrys.cluster.machine.NodeHostLocation;
import dev.labrys.cluster.machine.ProcessCommands;
import dev.labrys.cluster.watch.NodeLog;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.UnexpectedExit;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A node that is controlled by the commands of a [ClusterFile], or by signals to the process that
/// its `pid` command names.
///
/// A command may succeed and yet miss the server, so an action fails unless the node is seen to
/// fall silent.
final class ShellNode implements ExistingNode {
  private static final String START = "start";
  private static final String RESUME = "resume";
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration PAUSE_TIMEOUT = Duration.ofSeconds(1);

  /// How long an idle connection is taken for a sign of life. A machine that vanishes does not
  /// close it.
  private static final Duration CONNECTION_LIFETIME = Duration.ofSeconds(2);

  /// The number of refused connections in a row after which the node is down.
  private static final int MAX_REFUSALS = 3;

  private static final Pattern FACTS = Pattern.compile("(?m)^labrys (\\d{1,12}) ?(\\S*)");

  private final ClusterFile file;
  private final NodeId id;
  private final ClusterFile.Endpoint endpoint;
  private final Optional<HostLease> remote;
  private final HostLease local;
  private final FetchedLog log;
  private final BlockingQueue<UnexpectedExit> exits = new LinkedBlockingQueue<>();

  private Optional<String> runner = Optional.empty();
  private long clockOffsetSeconds;

  /// The state that Labrys has asked for, even if the request has failed.
  private volatile NodeState requested = NodeState.RUNNING;

  private volatile boolean hasReacted;
  private volatile boolean isHidden;
  private volatile boolean mayCrash;
  private volatile boolean isDown;

  // Only the watcher uses these.
  private Address.@Nullable Connection connection;
  private long connectedNanos;
  private int refusals;

  /// A command line, and the lease of the host on which it runs.
  private record Command(HostLease lease, List<String> words) {
    String run() throws IOException {
      return lease.command(words).output();
    }
  }

  ShellNode(ClusterFile file, NodeId id, Optional<HostLease> remote, HostLease local, NodeLog log) {
    this.file = file;
    this.id = id;
    this.endpoint = Objects.requireNonNull(file.endpoints().get(id));
    this.remote = remote;
    this.local = local;
    this.log = new FetchedLog(log);
  }

  /// Asks the host for its time, and for the address from which Labrys connects.
  void inspect() throws IOException {
    hasReacted = client().reacts();
    if (remote.isPresent()) {
      try {
        Matcher facts =
            FACTS.matcher(
                remote
                    .get()
                    .host()
                    .run(List.of("/bin/sh", "-c", "echo labrys $(date +%s) $SSH_CONNECTION")));
        if (facts.find()) {
          clockOffsetSeconds = Long.parseLong(facts.group(1)) - Instant.now().getEpochSecond();
          runner = Optional.of(facts.group(2)).filter(address -> !address.isEmpty());
        }
      } catch (IOException e) {
        throw new IOException(
            "can't use the shell of %s: %s".formatted(id, ExternalCommand.cause(e)), e);
      }
    }
  }

  KernelLinks.Endpoint endpoint() throws IOException {
    if (remote.isEmpty() || endpoint.peer().isEmpty()) {
      throw new IOException(
          "this needs 'shell' and 'peer' for %s in %s, or 'toxiproxy'"
              .formatted(id, file.file().getFileName()));
    }
    return new KernelLinks.Endpoint(
        id, remote.get(), InetAddress.getByName(endpoint.peer()).getHostAddress(), runner);
  }

  private Optional<Command> command(NodeCommand name) {
    return Optional.ofNullable(file.local().get(name))
        .map(text -> command(local, text))
        .or(() ->
            remote.flatMap(lease ->
                Optional.ofNullable(file.commands().get(name)).map(text -> command(lease, text))));
  }

  private Command command(HostLease lease, String text) {
    return new Command(
        lease,
        List.of(
            "/bin/sh",
            "-c",
            text.replace("{node}", id.name())
                .replace("{start}", Long.toString(log.startSeconds() + clockOffsetSeconds))));
  }

  /// Returns the command of the file for an action, or else one that sends a signal.
  private Command command(NodeCommand name, Function<List<Long>, List<String>> signal)
      throws IOException {
    Optional<Command> own = command(name);
    if (own.isPresent()) {
      return own.get();
    }
    Command lookup = command(NodeCommand.PID).orElseThrow(() -> new IOException(missing(name)));
    List<Long> pids = ProcessCommands.parse(lookup.run());
    if (pids.isEmpty()) {
      throw new IOException("the 'pid' command prints no process of " + id);
    }
    return new Command(lookup.lease(), lookup.lease().host().asRoot(signal.apply(pids)));
  }

  private String missing(NodeCommand name) {
    return file.commands().containsKey(name) || file.commands().containsKey(NodeCommand.PID)
        ? "this needs a 'shell' for %s in %s".formatted(id, file.file().getFileName())
        : "this needs the command '%s' or 'pid' in %s".formatted(name, file.file().getFileName());
  }

  @Override
  public Capabilities probe() {
    Optional<String> signalProblem = command(NodeCommand.PID).flatMap(_ -> signalProblem());
    Function<NodeCommand, Optional<String>> problem =
        name ->
            command(name).isPresent()
                ? Optional.empty()
                : command(NodeCommand.PID).isPresent() ? signalProblem : Optional.of(missing(name));
    return Capabilities.none()
        .probed(
            Capability.SHIFT_CLOCK,
            command(NodeCommand.PID).isPresent()
                ? Optional.empty()
                : Optional.of("this needs 'pid' under 'commands' in " + file.file().getFileName()))
        .probed(Capability.KILL, problem.apply(NodeCommand.KILL))
        .probed(Capability.STOP, problem.apply(NodeCommand.STOP))
        .probed(Capability.PAUSE, problem.apply(NodeCommand.PAUSE))
        .probed(
            Capability.WIPE_FILES,
            hostData().isPresent()
                ? Optional.empty()
                : Optional.of(
                    "this needs %s in %s"
                        .formatted(
                            file.data().isEmpty()
                                ? "the field 'data'"
                                : "'kill' and 'start' under 'commands', with which a host can"
                                    + " restore the files by itself,",
                            file.file().getFileName())));
  }

  private Optional<String> signalProblem() {
    try {
      Command lookup = command(NodeCommand.PID).orElseThrow();
      new Command(
              lookup.lease(),
              lookup
                  .lease()
                  .host()
                  .asRoot(ProcessCommands.Action.CHECK.on(ProcessCommands.parse(lookup.run()))))
          .run();
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          client().isOpen()
              ? "can't signal the process of %s; check 'pid' and 'as-root': %s"
                  .formatted(id, ExternalCommand.cause(e))
              : "%s does not accept connections at %s: start it".formatted(id, client()));
    }
  }

  @Override
  public String describe() {
    return remote.isEmpty()
        ? "no shell"
        : Math.abs(clockOffsetSeconds) < 2
            ? "shell"
            : "shell; its clock is %d s ahead".formatted(clockOffsetSeconds);
  }

  @Override
  public Address client() {
    return endpoint.client();
  }

  @Override
  public Optional<HostLease> commandLease() {
    return remote;
  }

  @Override
  public NodeHostLocation home() {
    HostLease lease = remote.orElse(local);
    // The command fails if the node is down already.
    return new NodeHostLocation(
        lease,
        lease.folder(),
        onOwnHost(NodeCommand.KILL)
            .map(kill ->
                List.of("/bin/sh", "-c", ShellWords.join(kill.words()) + " && sleep 1; true")));
  }

  private Optional<Command> onOwnHost(NodeCommand name) {
    return command(name).filter(command -> !command.lease().equals(local));
  }

  @Override
  public Tracee tracee() throws IOException {
    return new Tracee(
        pid().orElseThrow(() -> new IOException(id + " is down")),
        file.data().isPresent() ? data() : Path.of("/"));
  }

  @Override
  public Path data() {
    return Path.of(
        file.data()
            .orElseThrow(() ->
                new InvalidInputException(
                    "{data} needs the field 'data' in " + file.file().getFileName()))
            .replace("{node}", id.name()));
  }

  /// The host must be able to restore the files by itself, while the node is certain to be down.
  @Override
  public Optional<Path> hostData() {
    return file.data().isPresent()
            && onOwnHost(NodeCommand.KILL).isPresent()
            && onOwnHost(NodeCommand.START).isPresent()
        ? Optional.of(data())
        : Optional.empty();
  }

  @Override
  public OptionalLong pid() throws IOException {
    Command lookup =
        command(NodeCommand.PID)
            .orElseThrow(() ->
                new IOException("{pid} needs the command 'pid' in " + file.file().getFileName()));
    return state() == NodeState.STOPPED
        ? OptionalLong.empty()
        : ProcessCommands.parse(lookup.run()).stream().mapToLong(pid -> pid).findFirst();
  }

  @Override
  public String execute(List<String> command, Duration timeout) throws IOException {
    HostLease lease = remote.orElseThrow(() -> new IOException("%s has no 'shell'".formatted(id)));
    return MachineNode.output(lease.command(command), timeout);
  }

  @Override
  public NodeState state() {
    return requested == NodeState.RUNNING && isDown ? NodeState.STOPPED : requested;
  }

  void setHidden(boolean areClientsCut) {
    isHidden = areClientsCut;
  }

  /// Notices when the node goes down or comes back on its own. An idle connection shows that
  /// without a request.
  void watch() {
    if (connection != null
        && System.nanoTime() - connectedNanos < CONNECTION_LIFETIME.toNanos()
        && connection.isOpen()) {
      return;
    }
    if (connection != null) {
      connection.close();
    }
    boolean wasExpected = isExpected();
    connection = client().connect();
    connectedNanos = System.nanoTime();
    boolean isOpen = connection.isOpen();
    // A paused server still accepts connections, until its backlog is full.
    boolean isMissing = !isOpen && (requested == NodeState.RUNNING || client().refuses());
    refusals = isMissing && wasExpected && isExpected() ? refusals + 1 : 0;
    if (isOpen) {
      isDown = false;
    } else if (refusals == MAX_REFUSALS) {
      isDown = true;
      exits.add(new UnexpectedExit(OptionalInt.empty(), false, lastOutput()));
    }
  }

  /// Returns whether the server's port should be reachable.
  private boolean isExpected() {
    return requested != NodeState.STOPPED && !isHidden;
  }

  private String lastOutput() {
    try {
      fetchLog();
      return command(NodeCommand.LOG).isPresent()
          ? log().tailWithStackTraces()
          : "(the cluster file has no 'log' command)";
    } catch (IOException e) {
      return "(its log can't be read)";
    }
  }

  @Override
  public boolean reacts() {
    return client().reacts();
  }

  @Override
  public boolean responds() {
    return hasReacted ? client().reacts() && client().isOpen() : client().isOpen();
  }

  @Override
  public boolean isHalted() {
    return requested == NodeState.STOPPED || (isDown && mayCrash);
  }

  @Override
  public Closeable expectCrash() throws IOException {
    mayCrash = true;
    Optional<Command> start = command(NodeCommand.START);
    HostLease.Change change = change("crash " + OwnerTag.next());
    if (start.isPresent()) {
      start.get().lease().arm(change, start.get().words());
    }
    return () -> {
      mayCrash = false;
      if (start.isPresent()) {
        start.get().lease().disarm(change);
      }
    };
  }

  @Override
  public void kill() throws IOException {
    if (requested == NodeState.STOPPED && !client().isOpen()) {
      return;
    }
    try (Address.Connection before = client().connect()) {
      boolean wasConnected = before.isOpen();
      halt(command(NodeCommand.KILL, ProcessCommands.Action.DESTROY::on), NodeState.STOPPED);
      // A supervisor may restart the server before its absence can be seen.
      requireEffect(
          NodeCommand.KILL,
          EXIT_TIMEOUT,
          () -> (wasConnected && !before.isOpen()) || !client().isOpen());
    }
    try {
      // A frozen container or service may stay frozen when it is killed.
      heal(RESUME);
    } catch (IOException _) {
      // There was nothing left to resume.
      disarm(RESUME);
    }
  }

  @Override
  public boolean stop() throws IOException {
    if (requested == NodeState.STOPPED && !client().isOpen()) {
      return true;
    }
    resume();
    try (Address.Connection before = client().connect()) {
      boolean wasConnected = before.isOpen();
      String output =
          halt(
              command(NodeCommand.STOP, pids -> ProcessCommands.stop(pids.getFirst())),
              NodeState.STOPPED);
      if (command(NodeCommand.STOP).isEmpty() && !output.isEmpty()) {
        return false;
      }
      requireEffect(
          NodeCommand.STOP,
          ProcessCommands.STOP_TIMEOUT,
          () -> (wasConnected && !before.isOpen()) || !client().isOpen());
      return true;
    }
  }

  @Override
  public void pause() throws IOException {
    if (requested == NodeState.RUNNING) {
      halt(command(NodeCommand.PAUSE, ProcessCommands.Action.PAUSE::on), NodeState.PAUSED);
      // Without a reaction to compare with, the statuses of the node will show whether it was
      // paused.
      requireEffect(
          NodeCommand.PAUSE,
          PAUSE_TIMEOUT,
          () -> command(NodeCommand.PAUSE).isEmpty() || !hasReacted || !client().reacts());
    }
  }

  /// Runs `command` after the host has stored the one that undoes it.
  private String halt(Command command, NodeState state) throws IOException {
    if (isDown && !isHalted()) {
      throw new IOException("%s is down on its own".formatted(id));
    }
    HostLease.Change change = change(state == NodeState.PAUSED ? RESUME : START);
    Optional<Command> undo =
        state == NodeState.PAUSED
            ? Optional.of(command(NodeCommand.RESUME, ProcessCommands.Action.RESUME::on))
            : command(NodeCommand.START);
    requested = state;
    if (undo.isEmpty()) {
      return command.run();
    }
    if (undo.get().lease().equals(command.lease())) {
      return command.lease().injection(change, command.words(), undo.get().words()).output();
    }
    undo.get().lease().arm(change, undo.get().words());
    return command.run();
  }

  private void requireEffect(
      NodeCommand command, Duration timeout, Await.Condition<IOException> hasEffect)
      throws IOException {
    if (!Await.until(timeout, hasEffect)) {
      throw new IOException(
          ("the '%s' command had no visible effect at %s: check that it reaches the server,"
                  + " and that this is the address of the node itself, and not of a proxy")
              .formatted(command, client()));
    }
  }

  private List<HostLease> leases() {
    return Stream.concat(remote.stream(), Stream.of(local)).toList();
  }

  private HostLease.Change change(String name) {
    return new HostLease.Change(id.name(), name);
  }

  private void heal(String undo) throws IOException {
    TryAll.forEach(leases(), lease -> lease.heal(change(undo), Runbook.DEFAULT_TIMEOUT));
  }

  private void disarm(String undo) throws IOException {
    TryAll.forEach(leases(), lease -> lease.disarm(change(undo)));
  }

  @Override
  public void resume() throws IOException {
    if (requested == NodeState.PAUSED) {
      try {
        heal(RESUME);
      } catch (IOException e) {
        if (isHidden || !client().refuses()) {
          throw e;
        }
        // The node has died while it was paused, which the watcher reports.
        disarm(RESUME);
      }
      requested = NodeState.RUNNING;
    }
  }

  @Override
  public void start(Duration timeout) throws IOException {
    requested = NodeState.STOPPED;
    Optional<Command> start = command(NodeCommand.START);
    if (start.isPresent()) {
      // The host keeps the command until the node serves.
      start.get().lease().repeatUndo(change(START), start.get().words(), timeout);
    }
  }

  @Override
  public void onStarted() throws IOException {
    isDown = false;
    requested = NodeState.RUNNING;
    disarm(START);
  }

  @Override
  public void delete() {
    throw new UnsupportedOperationException(id + " is not a pod");
  }

  @Override
  public List<UnexpectedExit> takeUnexpectedExits() {
    List<UnexpectedExit> taken = new ArrayList<>();
    exits.drainTo(taken);
    return taken;
  }

  @Override
  public NodeLog log() {
    return log.log();
  }

  @Override
  public boolean isLogFollowed() {
    return false;
  }

  /// Keeps what the node has logged so far out of the run, because it may include an old crash.
  void skipEarlierLog() throws IOException {
    Optional<Command> command = command(NodeCommand.LOG);
    if (command.isPresent()) {
      log.skip(command.get().lease().command(command.get().words()));
    }
  }

  @Override
  public void fetchLog() throws IOException {
    Optional<Command> command = command(NodeCommand.LOG);
    if (command.isPresent()) {
      log.fetch(command.get().lease().command(command.get().words()));
    }
  }
}
