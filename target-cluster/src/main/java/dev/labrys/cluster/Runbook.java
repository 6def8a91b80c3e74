package dev.labrys.cluster;

import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.time.Ticker;
import dev.labrys.history.record.FaultEffect;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What the operators of a system do to its nodes, as its system file declares it.
///
/// @param startTimeout the time that a node may take to start, if not the cluster's default
/// @param setup the steps to perform once all nodes are up
/// @param commands the commands that serve as faults
/// @param initial the release with which all nodes begin
/// @param versions both releases; empty if there is only one
public record Runbook(
    Optional<Duration> startTimeout,
    List<Step> setup,
    List<Command> commands,
    Release initial,
    Map<Release, Version> versions) {
  public static final Runbook NONE =
      new Runbook(Optional.empty(), List.of(), List.of(), Release.OLDER, Map.of());

  /// The timeout of gateways, steps and commands, unless there is a start timeout.
  public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

  /// Returns the nodes of `cluster` as tasks reach them.
  public static List<Access> nodesOf(Cluster cluster) {
    return cluster.nodes().stream().map(cluster::access).toList();
  }

  /// A node, as a [Task] reaches it.
  public interface Access {
    NodeId id();

    /// Returns all nodes of its cluster.
    List<NodeId> nodes();

    /// Returns the address at which this process reaches a [port][Program#ports].
    Address address(String port);

    Release release();

    default Ticker ticker() {
      return Ticker.REAL;
    }

    default boolean acceptsClients() {
      return address(Program.CLIENT_PORT).isOpen();
    }

    /// Runs a command on the node's host, or in its container, with the node's environment. The
    /// node may be down.
    ///
    /// @return its output
    /// @throws IOException if it fails or times out; the message includes its last output
    String run(Function<NodeSetup, List<String>> command, Duration timeout) throws IOException;

    /// Prepares a node that outlives the run for a command: until the result is closed, its host
    /// undoes the command if the runner dies.
    ///
    /// @throws IOException if the command could not be undone in that case
    default Closeable safeguard(Command command) throws IOException {
      return () -> {};
    }

    /// Returns whether the node is neither stopped nor paused, as far as that is known.
    default boolean isRunning() {
      return true;
    }

    /// Returns the last line about each topic, among those that contain `pattern` in the node's
    /// output since its last start. Every call must pass the same arguments.
    default Map<String, String> lastLines(Pattern pattern, UnaryOperator<String> topic)
        throws IOException {
      throw new IOException("can't follow the log of " + id());
    }
  }

  /// A command line or a request.
  @FunctionalInterface
  public interface Task {
    void perform(Access node) throws IOException;
  }

  /// A task that a host can perform without the runner.
  ///
  /// @param words returns the command line for a node
  public record CommandLine(Function<NodeSetup, List<String>> words, Duration timeout)
      implements Task {
    @Override
    public void perform(Access node) throws IOException {
      node.run(words, timeout);
    }
  }

  /// Thrown by a [Task] that has had no effect, and never will.
  public static final class RefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    public RefusedException(IOException cause) {
      super(cause.getMessage(), cause);
    }
  }

  /// A task that must succeed on one node, or on each.
  ///
  /// @param name identifies it in messages
  /// @param isEligible selects the nodes on which it may be performed
  /// @param isOwn whether it is a step of Labrys, which touches only its own data, and not one of
  ///   the system file
  public record Step(
      String name, Task task, boolean isOnEachNode, Predicate<NodeId> isEligible, boolean isOwn) {
    /// Creates a step of Labrys.
    public Step(String name, Task task, boolean isOnEachNode) {
      this(name, task, isOnEachNode, _ -> true, true);
    }
  }

  /// A command that serves as a fault.
  ///
  /// @param code the Java code of a user's fault, which replaces the tasks
  public record Command(
      Declaration declared, Task task, Optional<Task> undo, Optional<NodeFault> code) {
    public Command(Declaration declared, Task task, Optional<Task> undo) {
      this(declared, task, undo, Optional.empty());
    }
  }

  /// The name and the effects of a [Command].
  ///
  /// @param crashMessage what a node prints if the command crashes it
  public record Declaration(String name, Set<FaultEffect> effects, Optional<String> crashMessage) {
    /// The effects that a command may declare. The others need evidence that only Labrys's own
    /// faults record.
    public static final List<FaultEffect> EFFECTS =
        List.of(
            FaultEffect.MAY_CRASH,
            FaultEffect.MAY_DEPOSE_LEADER,
            FaultEffect.CHANGES_MEMBERSHIP,
            FaultEffect.FAILS_WRITES,
            FaultEffect.DELAYS_WRITES,
            FaultEffect.CUTS_OFF_CLIENTS,
            FaultEffect.CORRUPTS_DATA,
            FaultEffect.LOSES_DURABLE_DATA);

    /// Stands for all commands.
    public static final Declaration ANY = named("any");

    public Declaration {
      effects = Set.copyOf(effects);
      if (!name.matches("[\\w.-]+")) {
        throw new InvalidInputException("expected the name of a command");
      }
    }

    /// Returns a reference to the commands with this name, whose effects are not known yet.
    public static Declaration named(String name) {
      return new Declaration(name, Set.of(), Optional.empty());
    }

    /// Returns whether this reference stands for `command`, as `a` does for `a` and `a.b`.
    public boolean selects(Declaration command) {
      return equals(ANY) || name.equals(command.name) || name.equals(command.family());
    }

    /// Returns the damage that this command does to the files of its node, if any.
    public Optional<FaultEffect> damage() {
      return Stream.of(FaultEffect.LOSES_DURABLE_DATA, FaultEffect.CORRUPTS_DATA)
          .filter(effects::contains)
          .findFirst();
    }

    /// Returns the name up to its first dot.
    public String family() {
      return name.split("\\.", 2)[0];
    }

    @Override
    public String toString() {
      return name;
    }
  }

  /// A release, and the vendor's procedure for moving a cluster to it.
  ///
  /// @param name the release number, path or image by which it was selected
  /// @param before the steps before the first node changes to it
  /// @param after the steps once all nodes run it
  public record Version(String name, List<Step> before, List<Step> after) {}

  public Runbook {
    setup = List.copyOf(setup);
    commands = List.copyOf(commands);
    versions = Map.copyOf(versions);
  }

  /// Returns a copy with further commands.
  public Runbook with(List<Command> more) {
    return new Runbook(
        startTimeout,
        setup,
        Stream.concat(commands.stream(), more.stream()).toList(),
        initial,
        versions);
  }

  /// Returns a copy with a start timeout, which is `fallback` unless there is one already.
  public Runbook withStartTimeout(Duration fallback) {
    return new Runbook(
        Optional.of(startTimeout.orElse(fallback)), setup, commands, initial, versions);
  }

  /// Returns a copy that ends its setup with `step`.
  public Runbook then(Step step) {
    return new Runbook(
        startTimeout,
        Stream.concat(setup.stream(), Stream.of(step)).toList(),
        commands,
        initial,
        versions);
  }

  public Duration timeout() {
    return startTimeout.orElse(DEFAULT_TIMEOUT);
  }

  public Version version(Release release) {
    return Objects.requireNonNull(versions.get(release), "there is only one release");
  }

  /// Returns the faults that this runbook enables .
  public Capabilities capabilities() {
    return Capabilities.none()
        .probed(
            Capability.RUN_COMMANDS,
            commands.isEmpty()
                ? Optional.of(
                    "this needs 'commands' in the system file that apply to these settings, or a"
                        + " NodeFault in --java")
                : Optional.empty())
        .probed(
            Capability.CHANGE_VERSIONS,
            versions.isEmpty()
                ? Optional.of("this needs the setting 'upgrade-to' or 'downgrade-to'")
                : Optional.empty());
  }

  /// Performs `steps` in order, and repeats each until it succeeds.
  ///
  /// @throws IOException if they have not succeeded within the [#timeout]
  public void perform(List<Step> steps, List<Access> nodes) throws IOException {
    long deadline = nodes.getFirst().ticker().nanos() + timeout().toNanos();
    for (Step step : steps) {
      List<Access> eligible =
          nodes.stream().filter(node -> step.isEligible().test(node.id())).toList();
      if (step.isOnEachNode() || eligible.isEmpty()) {
        for (Access node : eligible) {
          performOnAny(step, List.of(node), deadline);
        }
      } else {
        performOnAny(step, eligible, deadline);
      }
    }
  }

  private void performOnAny(Step step, List<Access> nodes, long deadline) throws IOException {
    for (int attempt = 0; ; attempt++) {
      Access node = nodes.get(attempt % nodes.size());
      try {
        step.task().perform(node);
        return;
      } catch (IOException e) {
        if (node.ticker().nanos() - deadline >= 0) {
          throw new IOException(
              "%s did not succeed within %s; the last error, on %s: %s"
                  .formatted(
                      step.name(),
                      Durations.format(timeout().toNanos()),
                      node.id(),
                      e.getMessage()),
              e);
        }
      }
      // A step may start a process, so it is repeated less often than a condition is polled.
      if (!node.ticker().sleep(RETRY_INTERVAL)) {
        throw new InterruptedIOException(step.name() + " was interrupted");
      }
    }
  }
}
