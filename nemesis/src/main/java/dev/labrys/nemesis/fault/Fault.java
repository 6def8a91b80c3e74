package dev.labrys.nemesis.fault;

import static dev.labrys.nemesis.fault.FaultOption.DELAY;
import static dev.labrys.nemesis.fault.FaultOption.DELAY_RANGE;
import static dev.labrys.nemesis.fault.FaultOption.JITTER;
import static dev.labrys.nemesis.fault.FaultOption.LINKS;
import static dev.labrys.nemesis.fault.FaultOption.TARGET;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.Hazard;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultDescription;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.RecordedFault;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// An immutable description of a fault, independent of the deployment: a kind, and a typed value
/// for each of its options.
///
/// Code writes `LATENCY.on(LEADER).with(DELAY, ofMillis(200))` for the text form
/// `latency:target=leader,delay=200ms`. Omitted options take their default values. [#toString]
/// returns the canonical text, with all options.
public final class Fault {
  private final FaultKind kind;
  private final Map<FaultOption<?>, Object> options = new LinkedHashMap<>();
  private final Set<FaultEffect> effects;

  /// The direction of the affected links, relative to the target.
  public enum Direction {
    BOTH,
    /// Bytes that the target receives.
    INBOUND,
    /// Bytes that the target sends.
    OUTBOUND
  }

  /// Describes the injection and the healing of a fault; `%s` stands for its targets.
  public record Phrases(String injected, String healed) {}

  /// @throws InvalidInputException if an option is missing, unknown or not valid
  public Fault(FaultKind kind, Map<FaultOption<?>, ?> given) {
    this.kind = kind;
    Map<FaultOption<?>, List<?>> known = kind.defaults(given.containsKey(LINKS));
    kind.requireOptions(given.keySet(), known.keySet());
    known.forEach((option, defaults) -> {
      Object value = given.get(option);
      if (value == null && (option.equals(TARGET) || defaults.isEmpty())) {
        throw new InvalidInputException("%s: the option %s is missing".formatted(kind, option));
      }
      options.put(option, value == null ? defaults.getFirst() : value);
    });
    options.forEach((option, value) -> option.check(kind, value));
    this.effects = collect(FaultEffect.class, kind.definition().effects);
  }

  /// Parses a fault. Options may come in any order.
  ///
  /// @throws InvalidInputException if `text` is not a valid fault
  public static Fault parse(String text) {
    String[] parts = text.split(":", 2);
    FaultKind kind =
        FaultKind.find(parts[0]).orElseThrow(() -> unknown(parts[0], List.of(FaultKind.values())));
    boolean hasOptions = parts.length == 2 && !parts[1].isEmpty();
    List<String> words = hasOptions ? List.of(parts[1].split(",", -1)) : List.of();
    String error = "expected option=value, not \"%s\"; several nodes are joined by +";
    return new Fault(kind, kind.parseOptions(splitOptions(text, words, error)));
  }

  /// Decodes a fault of a record.
  public static Fault of(RecordedFault recorded) {
    return parse(recorded.fault().text());
  }

  public static InvalidInputException unknown(String name, Collection<?> names) {
    return new InvalidInputException(
        "\"%s\" is not a fault; faults are %s".formatted(name, join(names)));
  }

  static String join(Collection<?> items) {
    return items.stream().map(Object::toString).collect(Collectors.joining(", "));
  }

  /// Splits words such as `delay=1s` into names and unparsed values.
  ///
  /// @param error the message for a word without `=`, for which `%s` stands
  public static Map<String, String> splitOptions(String context, List<String> words, String error) {
    Map<String, String> texts = new LinkedHashMap<>();
    for (String word : words) {
      String[] parts = word.split("=", 2);
      if (parts.length < 2) {
        throw new InvalidInputException(context + ": " + error.replace("%s", word));
      }
      if (texts.put(parts[0], parts[1]) != null) {
        throw new InvalidInputException(
            "%s: the option %s is given twice".formatted(context, parts[0]));
      }
    }
    return texts;
  }

  public FaultKind kind() {
    return kind;
  }

  /// Returns the value of an option, or empty if this fault has no such option.
  public <T> Optional<T> find(FaultOption<T> option) {
    return Optional.ofNullable(options.get(option)).map(option::cast);
  }

  /// Returns the value of an option.
  ///
  /// @throws IllegalStateException if this fault has no such option
  public <T> T get(FaultOption<T> option) {
    return find(option)
        .orElseThrow(() -> new IllegalStateException(this + " has no option " + option));
  }

  /// Returns a copy in which `option` has the given value.
  ///
  /// @throws InvalidInputException if this fault has no such option, or the value is out of range
  public <T> Fault with(FaultOption<T> option, T value) {
    Map<FaultOption<?>, Object> changed = new LinkedHashMap<>(options);
    changed.put(option, value);
    return new Fault(kind, changed);
  }

  /// Returns what this fault does to its targets.
  public Set<FaultEffect> effects() {
    return effects;
  }

  public boolean has(FaultEffect effect) {
    return effects.contains(effect);
  }

  /// Returns the capabilities that this fault needs.
  public Set<Capability> needs() {
    Set<Capability> needs = new TreeSet<>(collect(Capability.class, kind.definition().needs));
    if (find(TARGET)
        .filter(target -> target == Target.Role.ACTOR || target == Target.Role.PEER)
        .isPresent()) {
      needs.add(Capability.OBSERVE_STEPS);
    }
    return needs;
  }

  /// Returns whether this fault causes none of the given hazards.
  public boolean avoids(Set<Hazard> others) {
    return Collections.disjoint(hazards(), others);
  }

  /// Returns the hazards that a system must tolerate to survive this fault.
  public Set<Hazard> hazards() {
    Set<Hazard> hazards = new TreeSet<>(collect(Hazard.class, kind.definition().hazards));
    for (FaultEffect effect : effects) {
      switch (effect) {
        case STOPS_PROCESS, MAY_RESTART_PROCESS, MAY_CRASH -> hazards.add(Hazard.KILL);
        case PAUSES_PROCESS -> hazards.add(Hazard.PAUSE);
        case LOSES_UNSYNCED_DATA -> hazards.add(Hazard.POWER_LOSS);
        case CORRUPTS_DATA, LOSES_DURABLE_DATA, FAILS_WRITES, DELAYS_WRITES ->
            hazards.add(Hazard.DISK);
        default -> {}
      }
    }
    return hazards;
  }

  private <E extends Enum<E>> Set<E> collect(
      Class<E> type, List<FaultKindProperties.Conditional<E>> declarations) {
    Set<E> all = EnumSet.noneOf(type);
    declarations.forEach(declaration -> all.addAll(declaration.apply(this)));
    return Collections.unmodifiableSet(all);
  }

  /// Returns whether this fault is instantaneous or ends by itself, so that there is nothing to
  /// heal.
  public boolean isEvent() {
    return has(FaultEffect.INSTANTANEOUS) || has(FaultEffect.CHANGES_VERSION);
  }

  /// Returns whether writes return errors, as opposed to hanging.
  public boolean failsWritesAtOnce() {
    return has(FaultEffect.FAILS_WRITES) && hazards().contains(Hazard.KILL);
  }

  /// Returns whether this fault is not meant to depose the leader: it targets followers or single
  /// links, or lets the heartbeats out.
  public boolean sparesLeader() {
    return !links().isEmpty()
        || find(FaultOption.DIRECTION).equals(Optional.of(Direction.INBOUND))
        || find(FaultOption.TARGET).equals(Optional.of(Target.Role.MINORITY_WITHOUT_LEADER));
  }

  public boolean changesMembers() {
    return has(FaultEffect.CHANGES_MEMBERSHIP);
  }

  /// Returns whether this fault keeps its targets terminated or paused.
  public boolean haltsProcess() {
    return processState() != NodeState.RUNNING;
  }

  /// Returns the state into which this fault puts the processes of its targets.
  public NodeState processState() {
    if (has(FaultEffect.STOPS_PROCESS)) {
      return NodeState.STOPPED;
    }
    return has(FaultEffect.PAUSES_PROCESS) ? NodeState.PAUSED : NodeState.RUNNING;
  }

  /// Returns whether injecting this fault requires a leader.
  public boolean needsLeader() {
    return has(FaultEffect.TRANSFERS_LEADERSHIP)
        || find(TARGET).filter(TargetResolver::needsLeader).isPresent()
        || links().stream().anyMatch(Link::hasPlaceholder);
  }

  /// Returns the nodes that this fault names. Once its target is resolved, these are all the nodes
  /// that it affects.
  public SortedSet<NodeId> nodes() {
    SortedSet<NodeId> nodes = new TreeSet<>();
    find(TARGET).ifPresent(target -> nodes.addAll(target.named()));
    links().forEach(link -> nodes.addAll(List.of(link.from(), link.to())));
    nodes.removeIf(Link::isPlaceholder);
    return nodes;
  }

  /// Returns the links that this fault names; none if it has a target.
  public List<Link> links() {
    return find(LINKS).map(LinkSet::links).orElse(List.of());
  }

  /// Returns this fault as the record of a run describes it.
  ///
  /// @param all the nodes of the cluster; empty if the fault was not injected, so that its target
  ///   may be unresolved
  public FaultDescription describe(List<NodeId> all) {
    Set<DirectedLink> links =
        kind.definition().state.isEmpty() || all.isEmpty()
            ? Set.of()
            : DesiredState.of(all, List.of(this)).links().keySet();
    return new FaultDescription(
        toString(),
        kind.toString(),
        nodes().stream().map(NodeId::name).toList(),
        links.stream().map(DirectedLink::toString).sorted().toList(),
        effects,
        longestDelayNanos(),
        find(FaultOption.TIMER_RATE).map(rate -> Math.abs(rate.millionths())).orElse(0L),
        find(FaultOption.SPEED).map(Bandwidth::bytesPerSecond).orElse(0L));
  }

  /// Returns the name by which a run accounts for this fault, if it was requested as `name`. A
  /// command counts by its own name, so that another can't stand in for it.
  public String accountedAs(String name) {
    return find(FaultOption.NAME)
        .filter(command -> !command.equals(Runbook.Declaration.ANY))
        .map(command -> Entry.CommandEnded.faultName(command.family()))
        .orElse(name);
  }

  /// Returns the maximum delay that this fault adds to a message or a sync. Its effects can outlast
  /// its healing by this much.
  long longestDelayNanos() {
    return find(DELAY).map(Duration::toNanos).orElse(0L)
        + find(JITTER).map(Duration::toNanos).orElse(0L)
        + find(DELAY_RANGE).map(TimeRange::maxNanos).orElse(0L);
  }

  /// Returns how a story describes this fault.
  ///
  /// @param isConfirmed whether the cluster confirmed that the fault was in force
  public Phrases phrases(boolean isConfirmed) {
    FaultKindProperties definition = kind.definition();
    return isConfirmed || definition.unconfirmedPhrases.isEmpty()
        ? definition.phrases.apply(this)
        : definition.unconfirmedPhrases.get();
  }

  /// Returns the text form of each option, such as `delay=1s`.
  public List<String> optionTexts() {
    return options.entrySet().stream()
        .map(option -> option.getKey() + "=" + option.getKey().print(option.getValue()))
        .toList();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Fault fault && kind == fault.kind && options.equals(fault.options);
  }

  @Override
  public int hashCode() {
    return 31 * kind.hashCode() + options.hashCode();
  }

  /// Returns the canonical text of this fault.
  @Override
  public String toString() {
    return kind + ":" + String.join(",", optionTexts());
  }
}
