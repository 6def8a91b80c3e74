package dev.labrys.history.record;

import dev.labrys.history.record.NodePeriod.Condition;
import dev.labrys.sdk.node.Feature;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;

/// The [entries][Entry] of a run so far, indexed for the checks. This class is thread-safe.
public final class RunEvents {
  /// The entries that are recorded periodically, whatever happens.
  private static final Set<Class<?>> SAMPLES =
      Set.of(Entry.Polled.class, Entry.ResourcesUsed.class, Entry.HostMonitored.class);

  private static final int MIN_RECENT_SAMPLES = 10_000;

  private final Setup setup;
  private final boolean forgetsSamples;
  private final List<Timed<?>> entries = new ArrayList<>();
  private final Map<Class<?>, List<Timed<?>>> entriesByType = new HashMap<>();
  private final Map<Long, RecordedFault> faults = new LinkedHashMap<>();
  private final NodePeriods periods = new NodePeriods();
  private final Groups groups = new Groups();
  private final IndexReports indexReports = new IndexReports();

  private final Set<String> nodesWithStatus = new HashSet<>();
  private Entry.Origin origin = new Entry.Origin(0, 0);
  private long endNanos;

  /// @param forgetsSamples whether to keep only the recent polls and measurements. They suffice to
  ///   steer a run, whose memory then does not grow with its length, but not to judge it
  RunEvents(Setup setup, boolean forgetsSamples) {
    this.forgetsSamples = forgetsSamples;
    this.setup = setup;
  }

  /// @throws IllegalArgumentException if the entry contradicts earlier ones
  synchronized void add(Timed<?> timed) {
    long nanos = timed.nanos();
    switch (timed.entry()) {
      case Entry.Origin latest -> origin = latest;
      case Entry.FaultChanged change -> onFault(nanos, change);
      case Entry.Polled polled -> onPoll(nanos, polled);
      case Entry.RoleChanged(String node, boolean isLeader, long term) ->
          periods.observe(nanos, node, Condition.of(isLeader), term);
      case Entry.TopologyDeclared(Topology topology) -> groups.declare(topology);
      case Entry.GroupsReported report -> groups.add(nanos, report);
      default -> {}
    }
    Class<?> type = timed.entry().getClass();
    List<Timed<?>> ofType = entriesByType.computeIfAbsent(type, _ -> new ArrayList<>());
    ofType.add(timed);
    if (!forgetsSamples || !SAMPLES.contains(type)) {
      entries.add(timed);
    } else if (ofType.size() == 2 * MIN_RECENT_SAMPLES) {
      ofType.subList(0, MIN_RECENT_SAMPLES).clear();
    }
    extendTo(nanos);
  }

  synchronized void extendTo(long nanos) {
    endNanos = Math.max(endNanos, nanos);
  }

  private void onFault(long nanos, Entry.FaultChanged change) {
    RecordedFault before =
        change
            .fault()
            .map(fault -> RecordedFault.starting(change.id(), fault, nanos))
            .or(() -> Optional.ofNullable(faults.get(change.id())))
            .orElseThrow(() ->
                new IllegalArgumentException("fault %d never started".formatted(change.id())));
    faults.put(change.id(), before.after(nanos, change.phase(), change.detail()));
  }

  private void onPoll(long nanos, Entry.Polled polled) {
    String node = polled.node();
    Optional<NodeStatus> status =
        polled.state() == NodeState.RUNNING ? polled.status() : Optional.empty();
    polled.status().ifPresent(_ -> nodesWithStatus.add(node));
    groups.split(nanos, polled).forEach((group, own) -> indexReports.add(nanos, group, own));
    Condition condition =
        switch (polled.state()) {
          case STOPPED -> Condition.DOWN;
          case PAUSED -> Condition.PAUSED;
          case RUNNING ->
              status
                  .map(reported -> Condition.of(reported.isLeader()))
                  .orElseGet(() -> withoutStatus(node));
        };
    periods.observe(nanos, node, condition, status.map(NodeStatus::term).orElse(0L));
  }

  private Condition withoutStatus(String node) {
    if (nodesWithStatus.contains(node)) {
      return Condition.UNRESPONSIVE;
    }
    if (groups.isAnswering(node)) {
      return Condition.RESPONSIVE;
    }
    return groups.hasReported(node) ? Condition.UNRESPONSIVE : Condition.UNKNOWN;
  }

  public Groups groups() {
    return groups;
  }

  public Setup setup() {
    return setup;
  }

  public synchronized Entry.Origin origin() {
    return origin;
  }

  /// Returns the time of the last entry or operation.
  public synchronized long endNanos() {
    return endNanos;
  }

  /// Returns all entries, in order.
  public synchronized List<Timed<?>> all() {
    return List.copyOf(entries);
  }

  /// Returns the entries of one type, in order.
  public synchronized <E extends Entry> List<Timed<E>> all(Class<E> type) {
    return entriesByType.getOrDefault(type, List.of()).stream()
        .map(timed -> new Timed<>(timed.nanos(), type.cast(timed.entry())))
        .toList();
  }

  /// Returns the last entry of one type at or before `nanos`.
  public synchronized <E extends Entry> Optional<Timed<E>> latest(Class<E> type, long nanos) {
    List<Timed<?>> all = entriesByType.getOrDefault(type, List.of());
    int count = all.size() - Timed.since(all, timed -> timed.nanos() - 1, nanos).size();
    return count == 0
        ? Optional.empty()
        : Optional.of(all.get(count - 1))
            .map(timed -> new Timed<>(timed.nanos(), type.cast(timed.entry())));
  }

  /// Returns the entries of one type without their times, in order.
  public <E extends Entry> List<E> entries(Class<E> type) {
    return all(type).stream().map(Timed::entry).toList();
  }

  /// Returns the time at which `phase` started, if it did.
  public OptionalLong start(Entry.Phase phase) {
    return all(Entry.PhaseStarted.class).stream()
        .filter(timed -> timed.entry().phase() == phase)
        .mapToLong(Timed::nanos)
        .findFirst();
  }

  /// Returns the time at which the preload ended, and the time of the plan began; 0 without one.
  public long preloadEndNanos() {
    return latest(Entry.Preloaded.class, Long.MAX_VALUE).map(Timed::nanos).orElse(0L);
  }

  /// Returns the time at which clients stopped starting requests, or else the end of the record.
  public long loadEndNanos() {
    return start(Entry.Phase.DRAINING).orElse(start(Entry.Phase.FINAL_READS).orElse(endNanos()));
  }

  /// Returns whether the run finished, as opposed to its process being killed.
  public synchronized boolean isComplete() {
    return entriesByType.containsKey(Entry.Finished.class);
  }

  /// Returns whether the nodes are those of a library, which the simulator starts and connects
  /// itself.
  public boolean hasLibraryNodes() {
    return setup.has(Guarantee.EXACT_RECORD)
        && entries(Entry.FeaturesDeclared.class).stream()
            .noneMatch(declared -> declared.features().contains(Feature.PROCESS));
  }

  /// Returns how the adapter of a simulated system failed, if it did.
  public Optional<String> adapterFailure() {
    return entries(Entry.AdapterFailed.class).stream().map(Entry.AdapterFailed::reason).findFirst();
  }

  /// Returns the faults, including missed ones, in the order in which they started.
  public synchronized List<RecordedFault> faults() {
    return List.copyOf(faults.values());
  }

  /// Returns whether `node` has been asked to leave the cluster for good.
  public boolean isRetired(String node) {
    return faults().stream()
        .anyMatch(fault ->
            fault.targets(node) && fault.wasStarted() && fault.has(FaultEffect.RETIRES_NODE));
  }

  /// Returns the nodes whose files `fault` has changed.
  public List<String> damagedBy(RecordedFault fault) {
    return all(Entry.Damaged.class).stream()
        .filter(damage ->
            fault.has(damage.entry().effect()) && fault.overlaps(damage.nanos(), damage.nanos()))
        .map(damage -> damage.entry().node())
        .filter(fault::targets)
        .toList();
  }

  /// Returns whether `fault` should have damaged files, but changed none.
  public boolean hasLeftFilesIntact(RecordedFault fault) {
    return fault.has(FaultEffect.CORRUPTS_DATA, FaultEffect.LOSES_DURABLE_DATA)
        && damagedBy(fault).isEmpty();
  }

  /// Returns whether a trigger fired on `node` during `fault`.
  public boolean hasFired(RecordedFault fault, String node) {
    return all(Entry.TriggerFired.class).stream()
        .anyMatch(fired ->
            fired.entry().node().equals(node) && fault.overlaps(fired.nanos(), fired.nanos()));
  }

  /// Returns the periods of all nodes, in the order in which they started.
  public synchronized List<NodePeriod> periods() {
    return periods.until(endNanos);
  }

  /// Returns the periods in which a node claimed to be the leader.
  public List<NodePeriod> leaderships() {
    return periods().stream().filter(NodePeriod::isLeader).toList();
  }

  /// Returns the [#leaderships] of each group or, if no node reports any, of [Groups#MAIN].
  public synchronized SortedMap<String, List<NodePeriod>> leadershipsByGroup() {
    SortedMap<String, List<NodePeriod>> all = groups.leaderships(endNanos);
    if (all.isEmpty()) {
      all.put(Groups.MAIN, leaderships());
    }
    return all;
  }

  /// Returns the current period of a node, if it has been observed.
  public synchronized Optional<NodePeriod> current(String node) {
    return periods.current(node);
  }

  /// Returns whether `node` has ever reported its status.
  public synchronized boolean hasReportedStatus(String node) {
    return nodesWithStatus.contains(node);
  }

  /// Returns whether a status at `nanos` should have an index, as earlier ones had.
  public synchronized boolean owesIndex(String group, String node, boolean isLeader, long nanos) {
    return indexReports.isExpected(group, node, isLeader, nanos);
  }

  /// Returns how far the host was monitored.
  public Entry.HostMonitored hostMonitored() {
    List<Entry.HostMonitored> all = entries(Entry.HostMonitored.class);
    return all.isEmpty() ? new Entry.HostMonitored(0, 0) : all.getLast();
  }

  /// Returns the length of the longest host stall, even if it was too short to be recorded.
  public long longestStallNanos() {
    return entries(Entry.HostStalled.class).stream()
        .mapToLong(Entry.HostStalled::nanos)
        .reduce(hostMonitored().longestNanos(), Math::max);
  }
}
