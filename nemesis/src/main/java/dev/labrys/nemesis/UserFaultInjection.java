package dev.labrys.nemesis;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeFault;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.FaultOption;
import dev.labrys.nemesis.fault.Link;
import dev.labrys.nemesis.fault.LinkSet;
import dev.labrys.nemesis.fault.Target;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// One injection of a [NodeFault]. Its kills, pauses and cuts are faults of the [Nemesis] like any
/// others.
///
/// Its methods block, and run on the lane of the command.
final class UserFaultInjection implements NodeFault.Injection {
  private final Nemesis nemesis;
  private final Cluster cluster;
  private final Runbook.Declaration declared;
  private final NodeId target;

  /// What undoes each step, the last one first.
  private final Deque<NodeFault.Healing> healings = new ConcurrentLinkedDeque<>();

  /// A fault of the nemesis that this one has begun.
  private record Nested(Nemesis nemesis, int entry, Fault fault) implements NodeFault.Healing {
    @Override
    public void heal() throws IOException {
      List<String> failures = await(nemesis.heal(entry));
      if (!failures.isEmpty()) {
        throw new IOException(String.join("; ", failures));
      }
    }
  }

  UserFaultInjection(
      Nemesis nemesis, Cluster cluster, Runbook.Declaration declared, NodeId target) {
    this.nemesis = nemesis;
    this.cluster = cluster;
    this.declared = declared;
    this.target = target;
  }

  @Override
  public NodeFault.Node target() {
    return new ExposedNode(target);
  }

  @Override
  public List<NodeFault.Node> nodes() {
    return cluster.nodes().stream().<NodeFault.Node>map(ExposedNode::new).toList();
  }

  @Override
  public void cut(NodeFault.Node first, NodeFault.Node second) throws IOException {
    inject(
        FaultKind.CUT.with(
            FaultOption.LINKS, new LinkSet(List.of(new Link(first.id(), second.id(), true)))));
  }

  @Override
  public void record(String name, Value value) {
    nemesis.record(new Entry.ValueRecorded(name, value));
  }

  @Override
  public void onHeal(NodeFault.Healing action) {
    healings.push(action);
  }

  private void inject(Fault fault) throws IOException {
    int entry = nemesis.newEntry();
    nemesis.record(new Entry.FaultNested(entry));
    onHeal(new Nested(nemesis, entry, fault));
    FaultIncident incident = await(nemesis.inject(entry, fault));
    if (incident.phase() != FaultPhase.IN_FORCE) {
      throw new IOException("%s: %s".formatted(fault, incident.detail()));
    }
  }

  private static <T> T await(Future<T> result) throws IOException {
    try {
      return result.get();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Undoes all steps, even if one fails. A later call repeats those that have failed.
  void heal() throws IOException {
    heal(_ -> true);
  }

  private void heal(Predicate<NodeFault.Healing> isSelected) throws IOException {
    TryAll.forEach(
        healings.stream().filter(isSelected).toList(),
        healing -> {
          try {
            healing.heal();
            healings.remove(healing);
          } catch (RuntimeException e) {
            throw new IOException(e.toString(), e);
          }
        });
  }

  private final class ExposedNode implements NodeFault.Node {
    private final NodeId id;
    private final Runbook.Access access;

    ExposedNode(NodeId id) {
      this.id = id;
      this.access = cluster.access(id);
    }

    @Override
    public NodeId id() {
      return id;
    }

    @Override
    public Address address(String port) {
      return access.address(port);
    }

    @Override
    public String run(String... command) throws IOException {
      Runbook.CommandLine line = commandLine(command);
      AtomicReference<String> output = new AtomicReference<>("");
      CommandFaults.perform(
          cluster, declared, id, () -> output.set(access.run(line.words(), line.timeout())));
      return Objects.requireNonNull(output.get());
    }

    @Override
    public void runOnHeal(String... command) throws IOException {
      Runbook.CommandLine undo = commandLine(command);
      Closeable safeguard =
          access.safeguard(new Runbook.Command(declared, _ -> {}, Optional.of(undo)));
      onHeal(() -> {
        undo.perform(access);
        safeguard.close();
      });
    }

    /// A placeholder is resolved only if it is used, because it may be unknown.
    private Runbook.CommandLine commandLine(String... words) {
      return new Runbook.CommandLine(
          setup ->
              Stream.of(words)
                  .map(word ->
                      word.contains("{data}")
                          ? word.replace("{data}", setup.data().toString())
                          : word)
                  .map(word ->
                      word.contains("{pid}")
                          ? word.replace("{pid}", Long.toString(setup.pid()))
                          : word)
                  .toList(),
          cluster.runbook().timeout());
    }

    @Override
    public void kill() throws IOException {
      inject(FaultKind.KILL.on(Target.of(List.of(id))));
    }

    @Override
    public void stop() throws IOException {
      inject(FaultKind.STOP.on(Target.of(List.of(id))));
    }

    @Override
    public void start() throws IOException {
      end(FaultEffect.STOPS_PROCESS);
    }

    @Override
    public void pause() throws IOException {
      inject(FaultKind.PAUSE.on(Target.of(List.of(id))));
    }

    @Override
    public void resume() throws IOException {
      end(FaultEffect.PAUSES_PROCESS);
    }

    private void end(FaultEffect effect) throws IOException {
      heal(healing ->
          healing instanceof Nested nested
              && nested.fault().has(effect)
              && nested.fault().nodes().contains(id));
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof ExposedNode node && id.equals(node.id);
    }

    @Override
    public int hashCode() {
      return id.hashCode();
    }
  }
}
