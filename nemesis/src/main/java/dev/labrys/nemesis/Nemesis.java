package dev.labrys.nemesis;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.Seed;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultDescription;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.Timed;
import dev.labrys.nemesis.fault.DesiredState;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultMissedException;
import dev.labrys.nemesis.fault.FaultOption;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.fault.TargetResolver;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.PlanEnvironment;
import dev.labrys.nemesis.plan.PlanInterpreter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Injects faults into a cluster according to a plan, records them, and heals them.
///
/// Faults overlap, and both injecting and healing them can fail, so they are not undone
/// individually. The nemesis keeps the set of faults in force. On each change, it computes the
/// [DesiredState] for that set, and the [Reconciler] applies the difference to the cluster. It also
/// retries the updates that failed earlier. For example:
///
/// ```
/// time  change         faults in force  desired state of n1
/// 1 s   pause begins   pause            paused
/// 2 s   kill begins    pause, kill      killed
/// 3 s   kill ends      pause            paused: it is started, and paused again
/// 4 s   pause ends     none             running
/// ```
///
/// Simply undoing the kill at 3 s would have ended the pause a second early.
///
/// [PlanInterpreter] decides when faults begin and end, and [TargetResolver] replaces a role such
/// as `leader` with nodes when a fault begins. Commands and upgrades are procedures and not states,
/// so [CommandFaults] and [Rollouts] perform them.
///
/// Each [FaultPhase] is recorded: normally `BEGINS`, `IN_FORCE`, `HEALING` and `HEALED`. Checks can
/// thus tell when a fault may have had an effect from when it certainly had. At the end of a run,
/// [#healAll] restores the network and every node, whatever state they are believed to be in.
///
/// Unless they are thread-safe, methods run on the timeline's thread.
public final class Nemesis {
  /// How long healing may take before similar faults are skipped instead of being queued behind it.
  private static final long MAX_BACKLOG_NANOS = 5_000_000_000L;

  private static final long POLL_NANOS = 20_000_000;

  private final Cluster cluster;
  private final List<NodeId> nodes;
  private final Timeline timeline;
  private final Consumer<Entry> recorder;
  private final Consumer<FaultIncident> listener;

  /// The faults that the record already describes.
  private final BitSet recorded = new BitSet();

  private final TargetResolver targets;
  private final GroupTargets groups;
  private final LeaderSearch leaders;
  private final AdminLog adminLog;
  private final Reconciler reconciler;
  private final CommandFaults commands;
  private final Rollouts rollouts;
  private final MajorityGuard guard;
  private final PlanClock clock;
  private final HealDelayCompensator durations;
  private final AtomicInteger entries = new AtomicInteger();
  private final SortedMap<Integer, Fault> inForce = new TreeMap<>();

  /// Faults that are being healed.
  private final SortedMap<Integer, Healing> healing = new TreeMap<>();

  /// Faults whose healing failed.
  private final SortedMap<Integer, Fault> unhealed = new TreeMap<>();

  /// The results that a plan, or callers of [#inject], wait for, by fault.
  private final Map<Integer, Consumer<FaultIncident>> awaited = new HashMap<>();

  /// Faults whose end time passed before they were injected.
  private final Set<Integer> cancelled = new HashSet<>();

  private volatile Optional<PlanInterpreter> played = Optional.empty();
  private boolean isOver;

  private record Healing(Fault fault, long sinceNanos) {}

  /// @param nodes the nodes that faults may target
  /// @param listener receives each incident when it happens
  public Nemesis(
      Cluster cluster,
      List<NodeId> nodes,
      Timeline timeline,
      RandomGenerator random,
      Consumer<Entry> recorder,
      Consumer<FaultIncident> listener) {
    this.cluster = cluster;
    this.nodes = List.copyOf(nodes);
    this.timeline = timeline;
    this.recorder = recorder;
    this.listener = listener;
    this.targets = new TargetResolver(nodes, random);
    this.groups = new GroupTargets(cluster, targets);
    this.leaders = new LeaderSearch(cluster, groups, targets::any);
    this.adminLog = new AdminLog(timeline, recorder);
    this.reconciler =
        new Reconciler(
            cluster, nodes, timeline, new FaultEffectRecorder(cluster, recorder), adminLog);
    this.guard =
        new MajorityGuard(
            cluster, this.nodes, timeline, groups, this::unhealedFaults, this::healEarly);
    this.commands = new CommandFaults(this, cluster, timeline, reconciler);
    this.clock = new PlanClock(timeline);
    this.durations = new HealDelayCompensator(timeline, clock);
    this.rollouts = new Rollouts(this, cluster, groups, timeline);
  }

  /// Plays `plan`. A nemesis plays only one plan.
  ///
  /// @param seed the seed for the plan's random choices; targets use a separate stream
  /// @param operations supplies the number of completed client operations; called on any thread
  /// @param onDone called when the plan has finished and its non-permanent faults are being healed;
  ///   never called if its ending is open
  /// @throws IllegalArgumentException if the permanent faults leave no majority
  public void play(Plan plan, Seed seed, LongSupplier operations, Runnable onDone) {
    plan.ending().requireMajority(nodes.size());
    if (played.isPresent()) {
      throw new IllegalStateException("a nemesis plays only one plan");
    }
    PlanEnvironment environment =
        new NemesisPlanEnvironment(
            this, commands, cluster, nodes, timeline, clock, operations, onDone);
    played = Optional.of(new PlanInterpreter(plan, seed, environment));
    // Find out whether the nodes report their status before any fault makes them unresponsive.
    timeline.perform("probe status", Reconciler.TIMEOUT, leaders::find, _ -> {});

    guard.expectRecovery();
    played.get().begin();
  }

  /// Begins a fault of the plan, and returns its ID.
  ///
  /// @param plannedNanos the time on the timeline for which it was planned
  int beginPlanned(Fault fault, long plannedNanos) {
    int entry = newEntry();
    if (fault.has(FaultEffect.CHANGES_VERSION)) {
      awaited.put(entry, _ -> {});
    }
    durations.begin(entry, fault, plannedNanos);
    start(entry, fault);
    return entry;
  }

  void endPlanned(int entry) {
    durations.end(entry, () -> beginHealing(entry));
  }

  void afterRollout(int entry, Runnable task) {
    if (awaited.replace(entry, _ -> task.run()) == null) {
      task.run();
    }
  }

  boolean isOver() {
    return isOver;
  }

  /// Holds the plan until a cluster that must keep its majority has recovered from earlier faults.
  void whenReady(Runnable task) {
    if (guard.isActive()) {
      long deadline = timeline.nowNanos() + guard.maxWaitNanos();
      clock.at(
          clock.nowNanos(),
          () -> !isOver && timeline.nowNanos() < deadline && (isHealing() || guard.isRecovering()),
          task);
    } else {
      task.run();
    }
  }

  /// Returns whether any fault is still being healed. Membership changes don't count, because they
  /// may need later steps of the plan to complete.
  boolean isHealing() {
    return durations.isDelaying()
        || (guard.isActive() && commands.isBusy())
        || healing.values().stream().anyMatch(each -> !each.fault().changesMembers());
  }

  private void start(int entry, Fault fault) {
    List<String> unsupported =
        fault.needs().stream()
            .flatMap(need -> cluster.capabilities().unsupportedReason(need).stream())
            .toList();
    boolean needsSearch = fault.needsLeader() || groups.needsRefresh(fault);
    if (!unsupported.isEmpty()) {
      report(entry, FaultPhase.MISSED, fault, String.join("; ", unsupported));
    } else if (needsSearch || guard.isActive()) {
      // No other node can stand in for the leader in a transfer.
      boolean asksLeader = fault.needs().contains(Capability.TRANSFER_LEADERSHIP);
      AtomicReference<Optional<NodeId>> leader = new AtomicReference<>(Optional.empty());
      List<NodeId> asked = guard.isActive() ? guard.reachable() : List.of();
      Map<NodeId, String> unfit = new ConcurrentSkipListMap<>();
      timeline.perform(
          "find leader",
          Reconciler.TIMEOUT,
          () -> {
            leader.set(needsSearch ? leaders.find() : Optional.empty());
            unfit.putAll(asked.isEmpty() ? Map.of() : guard.findUnfit(asked));
          },
          failure -> {
            failure.ifPresent(
                _ -> asked.forEach(node -> unfit.put(node, node + " could not be asked")));
            resolve(
                entry,
                fault,
                asksLeader || !needsSearch
                    ? leader.get()
                    : leaders.choose(leader.get(), inForce.isEmpty()),
                unfit);
          });
    } else {
      resolve(entry, fault, Optional.empty(), Map.of());
    }
  }

  /// @param unfit the nodes that the [MajorityGuard] has just found wanting, with the reasons
  private void resolve(
      int entry, Fault planned, Optional<NodeId> leader, Map<NodeId, String> unfit) {
    if (isOver || cancelled.remove(entry)) {
      report(entry, FaultPhase.MISSED, planned, "skipped: its end time had passed");
      return;
    }
    try {
      Fault fault = targets.resolve(groups.narrow(planned, leaders.hasSeenStatus()), leader);
      for (NodeId named : fault.nodes()) {
        if (!cluster.nodes().contains(named)) {
          throw new FaultMissedException(
              "there is no node %s; the nodes are %s".formatted(named, cluster.nodes()));
        }
      }
      guard.admit(fault, unfit);
      if (fault.has(FaultEffect.RUNS_COMMAND)) {
        commands.begin(entry, fault, targets);
      } else if (fault.has(FaultEffect.CHANGES_VERSION)) {
        roll(entry, fault, planned.get(FaultOption.TARGET) == Target.Role.ONE);
      } else if (fault.isEvent()) {
        injectEvent(entry, fault);
      } else {
        begin(entry, fault);
      }
    } catch (FaultMissedException e) {
      report(entry, FaultPhase.MISSED, planned, String.valueOf(e.getMessage()));
    }
  }

  /// @param isAnyNode whether to take one of the nodes that still have the other version
  private void roll(int entry, Fault fault, boolean isAnyNode) {
    List<NodeId> order = targets.shuffled();
    order.retainAll(isAnyNode ? nodes : fault.nodes());
    rollouts.add(
        new Rollouts.Request(
            entry,
            fault,
            order,
            isAnyNode ? 1 : order.size(),
            failure ->
                complete(
                    new FaultIncident(
                        timeline.nowNanos(),
                        entry,
                        failure.isEmpty() ? FaultPhase.IN_FORCE : FaultPhase.MISSED,
                        fault,
                        failure.orElse("")))));
  }

  /// Injects a fault, and heals it as soon as it is in force.
  ///
  /// @param onDone receives a description of each part of the healing that failed
  void injectAndHeal(int entry, Fault fault, Consumer<List<String>> onDone) {
    inForce.put(entry, fault);
    report(entry, FaultPhase.BEGINS, fault, "");
    reconcile(
        fault,
        failures -> {
          afterInjection(entry, fault, failures);
          beginHealing(entry, onDone);
        });
  }

  /// Injects an instantaneous fault. If the cluster rejects it, it counts as missed and not as
  /// failed, because other faults may be the cause.
  private void injectEvent(int entry, Fault fault) {
    report(entry, FaultPhase.BEGINS, fault, "");
    long fromNanos = timeline.nowNanos();
    timeline.perform(
        "events",
        Reconciler.TIMEOUT,
        () -> fault.kind().request(cluster, fault.nodes()),
        failure -> {
          if (fault.has(FaultEffect.TRANSFERS_LEADERSHIP)) {
            adminLog.completed(
                Entry.AdminOperation.LEADERSHIP_TRANSFER, fault.nodes(), fromNanos, failure);
          }
          if (failure.isEmpty()) {
            report(entry, FaultPhase.IN_FORCE, fault, "");
          } else {
            report(entry, FaultPhase.MISSED, fault, String.valueOf(failure.get().getMessage()));
          }
          report(entry, FaultPhase.HEALED, fault, "");
        });
  }

  private void begin(int entry, Fault fault) throws FaultMissedException {
    if (cluster.constraints().maxRestartDelay().isPositive() && isAwaitingRestart(fault)) {
      throw new FaultMissedException("the target has not been restarted yet");
    }
    // Removals that can't be superseded would queue up faster than a server accepts them.
    if (fault.changesMembers() && cluster.completesRemovals() && reconciler.isChangingMembers()) {
      throw new FaultMissedException("an earlier membership change is still in progress");
    }
    if (!fault.changesMembers() && isBacklogged(fault)) {
      throw new FaultMissedException("an earlier fault of this kind is still being healed");
    }
    List<Fault> all = new ArrayList<>(inForce.values());
    all.add(fault);
    DesiredState combined = reconciler.stateWith(all);
    if (combined.members().isEmpty()) {
      throw new FaultMissedException("no member would be left");
    }

    inForce.put(entry, fault);
    report(entry, FaultPhase.BEGINS, fault, "");
    reconcile(fault, failures -> afterInjection(entry, fault, failures));
  }

  /// Returns whether `fault` would have to wait until one of its nodes has been restarted.
  private boolean isAwaitingRestart(Fault fault) {
    return fault.haltsProcess()
        && Stream.concat(inForce.values().stream(), healing.values().stream().map(Healing::fault))
            .filter(other -> other.has(FaultEffect.STOPS_PROCESS))
            .anyMatch(other -> !Collections.disjoint(other.nodes(), fault.nodes()));
  }

  private boolean isBacklogged(Fault fault) {
    long overdue = timeline.nowNanos() - MAX_BACKLOG_NANOS;
    return healing.values().stream()
        .filter(other -> other.sinceNanos() < overdue)
        .map(Healing::fault)
        .anyMatch(other ->
            other.kind() == fault.kind() && !Collections.disjoint(other.nodes(), fault.nodes()));
  }

  /// Returns the faults that have begun, and are not fully healed.
  private List<Fault> unhealedFaults() {
    return Stream.of(
            inForce.values(),
            healing.values().stream().map(Healing::fault).toList(),
            unhealed.values(),
            commands.active())
        .flatMap(Collection::stream)
        .toList();
  }

  /// Heals all faults ahead of their time.
  private void healEarly(String reason) {
    if (!inForce.isEmpty() || commands.isInForce()) {
      recorder.accept(
          new Entry.Deviation(
              "all faults were healed early, %s after the start: %s"
                  .formatted(Timed.seconds(timeline.nowNanos()), reason)));
      List.copyOf(inForce.keySet()).forEach(this::beginHealing);
      commands.endAll();
    }
  }

  private void afterInjection(int entry, Fault fault, List<String> failures) {
    boolean isOnTime = inForce.containsKey(entry);
    String reason = String.join("; ", failures);
    boolean mayBeSuperseded = fault.changesMembers() && !cluster.completesRemovals();
    if (!isOnTime && (mayBeSuperseded || !failures.isEmpty())) {
      report(
          entry,
          FaultPhase.MISSED,
          fault,
          ("its end time passed before it was in force " + reason).strip());
    } else if (failures.isEmpty()) {
      report(entry, FaultPhase.IN_FORCE, fault, "");
    } else {
      report(entry, FaultPhase.FAILED, fault, reason);
    }
  }

  private void reconcile(Fault changed, Consumer<List<String>> onDone) {
    reconciler.reconcile(inForce.values(), changed, onDone);
  }

  private void beginHealing(int entry) {
    if (!commands.end(entry)) {
      beginHealing(entry, _ -> {});
    }
  }

  private void beginHealing(int entry, Consumer<List<String>> onDone) {
    Fault healed = inForce.remove(entry);
    if (healed == null) {
      cancelled.add(entry);
      onDone.accept(List.of());
      return;
    }
    report(entry, FaultPhase.HEALING, healed, "");
    healing.put(entry, new Healing(healed, timeline.nowNanos()));
    reconcile(
        healed,
        failures -> {
          afterHealing(entry, healed, failures);
          onDone.accept(failures);
        });
  }

  private void afterHealing(int entry, Fault healed, List<String> failures) {
    healing.remove(entry);
    if (failures.isEmpty()) {
      String remarks =
          cluster instanceof Cluster.Remarks notes ? String.join("; ", notes.takeRemarks()) : "";
      report(entry, FaultPhase.HEALED, healed, remarks);
    } else {
      unhealed.put(entry, healed);
      report(entry, FaultPhase.FAILED, healed, String.join("; ", failures));
    }
  }

  /// Returns an unused ID for a fault. This method is thread-safe.
  public int newEntry() {
    return entries.getAndIncrement();
  }

  /// Postpones the next step of the plan while `condition` holds. Call this before [#play].
  public void holdWhile(BooleanSupplier condition) {
    clock.holdWhile(() -> !isOver && condition.getAsBoolean());
  }

  /// Keeps the time of the plan at 0 until `end` is done, so that only its first faults begin.
  public void startClockAfter(Future<?> end) {
    clock.startAfter(end);
  }

  /// Returns the time for which the plan was held, or spent on upgrades and downgrades. This method
  /// is thread-safe.
  public long unforeseenNanos() {
    return clock.heldNanos() + rollouts.elapsedNanos();
  }

  /// Injects a fault besides those of the plan. This method is thread-safe.
  ///
  /// @param entry a [new ID][#newEntry]
  /// @return a future that completes when the fault is in force, was missed, or has failed
  public CompletableFuture<FaultIncident> inject(int entry, Fault fault) {
    return inject(entry, fault, Runnable::run);
  }

  /// Like [#inject], but waits like a fault of the plan until the cluster can take it.
  public CompletableFuture<FaultIncident> injectWhenReady(int entry, Fault fault) {
    return inject(entry, fault, this::whenReady);
  }

  private CompletableFuture<FaultIncident> inject(int entry, Fault fault, Consumer<Runnable> when) {
    CompletableFuture<FaultIncident> result = new CompletableFuture<>();
    timeline.at(
        timeline.nowNanos(),
        () -> {
          awaited.put(entry, result::complete);
          when.accept(() -> start(entry, fault));
        });
    return result;
  }

  /// Heals a fault that is in force. This method is thread-safe.
  ///
  /// @return a future with a description of each part of the healing that failed
  public CompletableFuture<List<String>> heal(int entry) {
    CompletableFuture<List<String>> result = new CompletableFuture<>();
    timeline.at(
        timeline.nowNanos(),
        () -> {
          if (commands.end(entry)) {
            result.complete(List.of());
          } else {
            beginHealing(entry, result::complete);
          }
        });
    return result;
  }

  /// Makes membership changes fail once the cluster has had no leader for `nanos`, from now on.
  /// Call this when no fault can explain a missing leader any longer.
  public void setLeaderTimeout(long nanos) {
    reconciler.setLeaderTimeout(nanos);
  }

  /// Makes current and later membership changes fail after at most `nanos`, even with a leader.
  public void limitMembershipChanges(long nanos) {
    reconciler.limitMembershipChanges(nanos);
  }

  /// Returns whether a fault of the plan has not yet lasted as long as was planned. This method is
  /// thread-safe.
  public boolean hasTimedFault() {
    return played.filter(PlanInterpreter::hasTimedFault).isPresent() || durations.isDelaying();
  }

  /// Waits for all injections and healings that are currently in progress.
  ///
  /// @param onDone called when all of them have completed or failed
  public void whenSettled(Runnable onDone) {
    when(
        () -> !durations.isDelaying() && !rollouts.isBusy() && !commands.isBusy(),
        () -> reconciler.whenSettled(onDone));
  }

  private void when(BooleanSupplier condition, Runnable task) {
    if (condition.getAsBoolean()) {
      task.run();
    } else {
      timeline.at(timeline.nowNanos() + POLL_NANOS, () -> when(condition, task));
    }
  }

  /// Heals all faults, retrying on failure, and prevents new ones. An exception from a listener
  /// does not abort the healing.
  ///
  /// @param onDone receives a description of each part that could not be healed
  public void healAll(Consumer<List<String>> onDone) {
    isOver = true;
    rollouts.stop();
    SortedMap<Integer, Fault> ending = new TreeMap<>(inForce);
    inForce.clear();
    try {
      ending.forEach((entry, fault) -> report(entry, FaultPhase.HEALING, fault, ""));
      commands.endAll();
    } finally {
      reconciler.healAll(failures -> {
        // A healing that was already in progress may have failed in the meantime.
        ending.putAll(unhealed);
        unhealed.clear();
        try {
          ending.forEach((entry, fault) -> afterHealing(entry, fault, failures));
        } finally {
          when(() -> !commands.isBusy(), () -> onDone.accept(failures));
        }
      });
    }
  }

  void record(Entry entry) {
    recorder.accept(entry);
  }

  void report(int entry, FaultPhase phase, Fault fault, String detail) {
    FaultIncident incident = new FaultIncident(timeline.nowNanos(), entry, phase, fault, detail);
    Optional<FaultDescription> description =
        recorded.get(entry)
            ? Optional.empty()
            : Optional.of(fault.describe(phase == FaultPhase.BEGINS ? nodes : List.of()));
    recorded.set(entry);
    if (phase == FaultPhase.HEALED) {
      guard.expectRecovery();
    }
    recorder.accept(new Entry.FaultChanged(entry, phase, description, detail));
    listener.accept(incident);
    // A rollout goes on after its first node.
    boolean isFinal =
        fault.has(FaultEffect.CHANGES_VERSION)
            ? phase == FaultPhase.MISSED
            : phase != FaultPhase.BEGINS && phase != FaultPhase.HEALING;
    if (isFinal) {
      durations.injected(entry);
      complete(incident);
    }
  }

  private void complete(FaultIncident incident) {
    Optional.ofNullable(awaited.remove((int) incident.entry()))
        .ifPresent(result -> result.accept(incident));
  }
}
