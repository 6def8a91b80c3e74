package dev.labrys.nemesis;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.CrashTrigger;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.SystemUnderTest;
import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.record.NodeState;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// An immutable description of a fault, independent of the deployment.
///
/// The text form is the kind followed by options, such as `latency:target=leader,delay=200ms`.
/// Omitted options take their default values. [#toString] returns the canonical form, with all
/// options.
///
/// @param kind the kind of fault
/// @param options a value for each option of the kind, as text
public record Fault(FaultKind kind, Map<String, String> options) {

  /// The direction of the affected links, relative to the target.
  public enum Direction {
    BOTH,
    /// Bytes that the target receives.
    INBOUND,
    /// Bytes that the target sends.
    OUTBOUND
  }

  /// @throws InvalidInputException if an option is missing, unknown or not valid
  public Fault {
    Map<String, String> remaining = new LinkedHashMap<>(options);
    Map<String, String> all = new LinkedHashMap<>();
    List<FaultOption> known = kind.options(options.keySet());
    for (FaultOption option : known) {
      String value = remaining.remove(option.name());
      if (value == null) {
        value = defaultValue(kind, option);
      }
      all.put(option.name(), option.read(kind, value));
    }
    if (!remaining.isEmpty()) {
      throw new InvalidInputException(
          "%s has no option %s; it has %s"
              .formatted(
                  kind,
                  String.join(", ", remaining.keySet()),
                  known.stream().map(FaultOption::name).collect(Collectors.joining(", "))));
    }
    options = Collections.unmodifiableMap(all);
  }

  private static String defaultValue(FaultKind kind, FaultOption option) {
    if (option.name().equals(FaultOption.TARGET) || option.defaults().isEmpty()) {
      throw new InvalidInputException(
          "%s: the option %s is missing".formatted(kind, option.name()));
    }
    return option.defaults().getFirst();
  }

  /// Parses a fault. Options may come in any order.
  ///
  /// @throws InvalidInputException if `text` is not a valid fault
  public static Fault parse(String text) {
    int colon = text.indexOf(':');
    String name = colon < 0 ? text : text.substring(0, colon);
    FaultKind kind =
        FaultKind.find(name)
            .orElseThrow(() ->
                new InvalidInputException(
                    "\"%s\" is not a fault; faults are %s"
                        .formatted(
                            name,
                            Arrays.stream(FaultKind.values())
                                .map(FaultKind::toString)
                                .collect(Collectors.joining(", ")))));
    Map<String, String> options = new LinkedHashMap<>();
    String remaining = colon < 0 ? "" : text.substring(colon + 1);
    for (String option : remaining.isEmpty() ? new String[0] : remaining.split(",", -1)) {
      int equals = option.indexOf('=');
      if (equals < 0) {
        throw new InvalidInputException(
            "%s: expected option=value, not \"%s\"; several nodes are joined by +"
                .formatted(text, option));
      }
      if (options.put(option.substring(0, equals), option.substring(equals + 1)) != null) {
        throw new InvalidInputException(
            "%s: the option %s is given twice".formatted(text, option.substring(0, equals)));
      }
    }
    return new Fault(kind, options);
  }

  /// Returns a copy in which `option` has the given value.
  public Fault with(String option, Object value) {
    Map<String, String> changed = new LinkedHashMap<>(options);
    changed.put(option, value.toString());
    return new Fault(kind, changed);
  }

  /// Returns the capabilities that this fault needs, beyond starting and killing nodes.
  public Set<Capability> needs() {
    return kind.needs(this);
  }

  /// Returns whether `system` claims to tolerate this fault.
  public boolean isToleratedBy(SystemUnderTest system) {
    return Collections.disjoint(kind.hazards(this), system.notTolerated());
  }

  /// Returns whether this fault is instantaneous, so that there is nothing to heal.
  public boolean isEvent() {
    return kind == FaultKind.TRANSFER || kind == FaultKind.SNAPSHOT;
  }

  /// Returns the nodes that this fault names. Once its target is resolved, these are all the nodes
  /// that it affects.
  public SortedSet<NodeId> nodes() {
    SortedSet<NodeId> nodes = new TreeSet<>();
    if (options.containsKey(FaultOption.TARGET)) {
      nodes.addAll(target().named());
    } else if (options.containsKey(FaultOption.LINKS)) {
      links().forEach(link -> nodes.addAll(List.of(link.from(), link.to())));
    }
    return nodes;
  }

  /// Returns the links that this fault impairs in a cluster of `all` nodes. The target must be
  /// resolved.
  public Set<DirectedLink> impairedLinks(List<NodeId> all) {
    return isEvent() ? Set.of() : DesiredState.of(all, List.of(this)).links().keySet();
  }

  /// Returns the state into which this fault puts the processes of its [nodes][#nodes]. The target
  /// must be resolved.
  public NodeState processState() {
    if (isEvent()) {
      return NodeState.RUNNING;
    }
    DesiredState state = DesiredState.of(List.copyOf(nodes()), List.of(this));
    return switch (state.nodes().firstEntry().getValue().process()) {
      case RUNNING -> NodeState.RUNNING;
      case PAUSED -> NodeState.PAUSED;
      case STOPPED, KILLED, POWERED_OFF -> NodeState.STOPPED;
    };
  }

  /// Returns whether injecting this fault requires a leader.
  public boolean needsLeader() {
    return TargetResolver.needsLeader(this);
  }

  public boolean changesMembers() {
    return kind == FaultKind.REMOVE || kind == FaultKind.ADD;
  }

  boolean hasTarget() {
    return options.containsKey(FaultOption.TARGET);
  }

  Target target() {
    return Target.parse(optionText(FaultOption.TARGET));
  }

  List<Link> links() {
    return Link.parse(optionText(FaultOption.LINKS));
  }

  Direction direction() {
    return choice("direction", Direction.values());
  }

  CrashTrigger crashTrigger() {
    return new CrashTrigger(
        choice("after", CrashTrigger.After.values()),
        millionths("chance"),
        choice("how", CrashTrigger.Loss.values()));
  }

  LinkState unreliable() {
    TimeRange delay = TimeRange.parse(optionText("delay"));
    return new LinkState.Unreliable(
        new LinkState.Chances(
            (int) millionths("drop"), (int) millionths("duplicate"), (int) millionths("reorder")),
        delay.minNanos(),
        delay.maxNanos());
  }

  /// Returns the maximum delay that this fault adds to a message or a sync. Its effects can outlast
  /// its healing by this much.
  public long longestDelayNanos() {
    long jitter = kind == FaultKind.LATENCY ? nanos("jitter") : 0;
    return Set.of(
                FaultKind.LATENCY,
                FaultKind.UNRELIABLE,
                FaultKind.DELAY_CLIENTS,
                FaultKind.DISK_SLOW)
            .contains(kind)
        ? TimeRange.parse(optionText("delay")).maxNanos() + jitter
        : 0;
  }

  long nanos(String option) {
    return Durations.parse(optionText(option));
  }

  long millionths(String option) {
    return Percentage.parse(optionText(option));
  }

  <E extends Enum<E>> E choice(String option, E[] choices) {
    String word = optionText(option);
    return Arrays.stream(choices)
        .filter(choice -> FaultOption.word(choice).equals(word))
        .findFirst()
        .orElseThrow();
  }

  /// Returns the text of an option.
  ///
  /// @throws IllegalStateException if this fault has no such option
  public String optionText(String option) {
    String value = options.get(option);
    if (value == null) {
      throw new IllegalStateException("%s has no option %s".formatted(kind, option));
    }
    return value;
  }

  /// Returns the canonical text of this fault.
  @Override
  public String toString() {
    return options.entrySet().stream()
        .map(option -> option.getKey() + "=" + option.getValue())
        .collect(Collectors.joining(",", kind + ":", ""));
  }
}
