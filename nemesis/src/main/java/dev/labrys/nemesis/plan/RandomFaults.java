package dev.labrys.nemesis.plan;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.FaultOption;
import dev.labrys.nemesis.fault.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A kind or group of faults that are injected at random times, as selected by `--faults`.
///
/// The text form is the name of a fault or a group, followed by options: `kill`, or
/// `partition:target=leader,interval=5s,duration=2s..8s`. Selections are also separated by commas:
/// any item that is not a name is an option of the preceding name. Omitted options are drawn from
/// their defaults. An option on a group selects the faults that have that option.
///
/// @param name the name of the fault or the group
/// @param faults the faults to draw from each time
/// @param interval the time from the end of one fault to the start of the next
/// @param duration the duration of each fault
public record RandomFaults(
    String name, List<Fault> faults, TimeRange interval, TimeRange duration) {

  private static final Map<String, List<FaultKind>> GROUPS = new LinkedHashMap<>();

  static {
    for (FaultKind kind : FaultKind.values()) {
      kind.group()
          .ifPresent(group -> GROUPS.computeIfAbsent(group, _ -> new ArrayList<>()).add(kind));
    }
    GROUPS.replaceAll((_, kinds) -> List.copyOf(kinds));
  }

  /// All faults that Raft must tolerate. Loss of stored data is excluded, because Raft assumes
  /// stable storage.
  public static final String ALL =
      "partition,disconnect,cut-clients,latency,unreliable,lose-packets,kill,stop,pause,"
          + "stall-timers,timer-drift,clock,power-loss,disk,transfer,remove";

  private static final int MAX_TEXT_LENGTH = 10_000;
  private static final Duration BASE_ELECTION_TIMEOUT = Duration.ofSeconds(2);

  /// The default interval and duration, in units of half an election timeout.
  private static final TimeRange DEFAULT_INTERVAL = new TimeRange(1, 4);

  private static final TimeRange DEFAULT_DURATION = new TimeRange(1, 5);

  public RandomFaults {
    faults = List.copyOf(faults);
    if (faults.isEmpty()) {
      throw new InvalidInputException(name + " has no fault to draw from");
    }
  }

  /// Returns a selection that [#parse] converts back to these faults, for any election timeout.
  public String text() {
    // An option that varies among the faults was not given, and is drawn from its defaults.
    List<String> options = new ArrayList<>(faults.getFirst().optionTexts());
    faults.forEach(fault -> options.retainAll(fault.optionTexts()));
    options.addAll(List.of("interval=" + interval, "duration=" + duration));
    return name + ":" + String.join(",", options);
  }

  /// Returns the names of all groups, with their faults.
  public static Map<String, List<FaultKind>> groups() {
    return Collections.unmodifiableMap(GROUPS);
  }

  /// Removes the default option values that `capabilities` do not support, such as one-way cuts. A
  /// kind with no supported variant is kept, so that it is rejected later.
  public RandomFaults withPossibleDefaults(Capabilities capabilities) {
    List<Fault> possible =
        faults.stream()
            .filter(fault -> fault.needs().stream().allMatch(capabilities::has))
            .toList();
    Set<FaultKind> kinds = possible.stream().map(Fault::kind).collect(Collectors.toSet());
    List<Fault> kept =
        faults.stream()
            .filter(fault -> possible.contains(fault) || !kinds.contains(fault.kind()))
            .toList();
    return new RandomFaults(name, kept, interval, duration);
  }

  /// Draws faults between two times. Each selection has its own random stream, so selections
  /// overlap, and adding one does not change the others. If the time is too short for any of them,
  /// the result is a single fault, which may end later.
  ///
  /// @param streams returns the random stream with a given name
  public static List<TimedFault> draw(
      List<RandomFaults> all,
      Function<String, RandomGenerator> streams,
      long fromNanos,
      long untilNanos) {
    List<TimedFault> drawn = new ArrayList<>();
    Map<String, Integer> counts = new LinkedHashMap<>();
    for (RandomFaults selection : all) {
      int number = counts.merge(selection.name, 1, Integer::sum);
      // A stream keeps its name when its fault is renamed, so that seeds keep their faults.
      String stream = selection.name.equals("corrupt") ? "damage" : selection.name;
      RandomGenerator random = streams.apply("faults %s %d".formatted(stream, number));
      drawn.addAll(selection.draw(random, fromNanos, untilNanos));
    }
    return drawn.isEmpty() ? drawOne(all, streams, fromNanos, untilNanos) : drawn;
  }

  /// Like [#draw], but the selections take turns, so that no two faults overlap.
  static List<TimedFault> drawInTurns(
      List<RandomFaults> all,
      Function<String, RandomGenerator> streams,
      long fromNanos,
      long untilNanos) {
    RandomGenerator random = streams.apply("faults in turns");
    List<RandomFaults> order = new ArrayList<>(all);
    Collections.shuffle(order, random);
    List<TimedFault> drawn = new ArrayList<>();
    for (long end = fromNanos; !order.isEmpty() && drawn.size() < Plan.MAX_FAULTS; ) {
      RandomFaults next = order.get(drawn.size() % order.size());
      long start = end + next.interval.draw(random);
      end = start + next.duration.draw(random);
      if (end >= untilNanos) {
        break;
      }
      drawn.add(new TimedFault(start, end, next.faults.get(random.nextInt(next.faults.size()))));
    }
    return drawn.isEmpty() ? drawOne(all, streams, fromNanos, untilNanos) : drawn;
  }

  /// Draws one fault, which takes the middle half of the time if its duration allows that.
  private static List<TimedFault> drawOne(
      List<RandomFaults> all,
      Function<String, RandomGenerator> streams,
      long fromNanos,
      long untilNanos) {
    List<TimedFault> choices = new ArrayList<>();
    long length = untilNanos - fromNanos;
    long start = fromNanos + length / 4;
    for (RandomFaults selection : all) {
      long nanos =
          Math.clamp(
              length * 3 / 4 - length / 4,
              selection.duration.minNanos(),
              selection.duration.maxNanos());
      selection.faults.forEach(fault -> choices.add(new TimedFault(start, start + nanos, fault)));
    }
    return choices.isEmpty()
        ? List.of()
        : List.of(choices.get(streams.apply("one fault").nextInt(choices.size())));
  }

  /// Draws a sequence of faults separated by quiet periods. The last one is healed before
  /// `untilNanos`.
  private List<TimedFault> draw(RandomGenerator random, long fromNanos, long untilNanos) {
    List<TimedFault> drawn = new ArrayList<>();
    long start = fromNanos + interval.draw(random);
    long end = start + duration.draw(random);
    while (end < untilNanos && drawn.size() < Plan.MAX_FAULTS) {
      drawn.add(new TimedFault(start, end, faults.get(random.nextInt(faults.size()))));
      start = end + interval.draw(random);
      end = start + duration.draw(random);
    }
    return drawn;
  }

  /// Parses a selection of faults for a system with an election timeout of at most two seconds.
  ///
  /// @throws InvalidInputException if `text` is malformed
  public static List<RandomFaults> parse(String text) {
    return parse(text, BASE_ELECTION_TIMEOUT);
  }

  /// Parses a selection of faults.
  ///
  /// @param election the maximum election timeout of the system, and the unit of times such as
  ///   `1.5elections`. Above two seconds, default times scale with it so that faults last long
  ///   enough to cause elections
  /// @throws InvalidInputException if `text` is malformed
  public static List<RandomFaults> parse(String text, Duration election) {
    if (text.length() > MAX_TEXT_LENGTH) {
      throw new InvalidInputException(
          "expected at most %d characters of faults, not %d"
              .formatted(MAX_TEXT_LENGTH, text.length()));
    }
    List<List<String>> all = new ArrayList<>();
    for (String word : Durations.resolveElectionTimeouts(text, election).split("[,:]", -1)) {
      if (all.isEmpty() || !kinds(word.strip()).isEmpty()) {
        all.add(new ArrayList<>());
      }
      all.getLast().add(word.strip());
    }
    long half = Math.max(BASE_ELECTION_TIMEOUT.toNanos(), election.toNanos()) / 2;
    return all.stream().map(words -> read(words, all.size(), half)).toList();
  }

  private static List<FaultKind> kinds(String name) {
    return GROUPS.getOrDefault(name, FaultKind.find(name).map(List::of).orElse(List.of()));
  }

  /// @param count the number of selections; more selections get longer intervals, so that the
  ///   cluster still has quiet periods
  /// @param half half the election timeout, in nanoseconds
  private static RandomFaults read(List<String> words, int count, long half) {
    String name = words.getFirst();
    List<FaultKind> kinds = kinds(name);
    if (kinds.isEmpty()) {
      throw Fault.unknown(
          name,
          Stream.concat(GROUPS.keySet().stream(), Arrays.stream(FaultKind.values())).toList());
    }
    Map<String, String> options =
        Fault.splitOptions(
            name, words.subList(1, words.size()), "expected a fault or option=value, not \"%s\"");
    TimeRange interval =
        range(name, "interval", options).orElse(DEFAULT_INTERVAL.times((count + 1) / 2 * half));
    TimeRange duration = range(name, "duration", options).orElse(DEFAULT_DURATION.times(half));
    return new RandomFaults(name, faults(name, kinds, options), interval, duration);
  }

  private static Optional<TimeRange> range(
      String name, String option, Map<String, String> options) {
    String text = options.remove(option);
    if (text == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(TimeRange.parsePositive(text));
    } catch (IllegalArgumentException e) {
      throw new InvalidInputException(
          "%s: %s=%s: %s".formatted(name, option, text, e.getMessage()), e);
    }
  }

  private static List<Fault> faults(
      String name, List<FaultKind> kinds, Map<String, String> options) {
    List<Fault> faults = new ArrayList<>();
    for (FaultKind kind : kinds) {
      if (kind.options(options.keySet()).keySet().containsAll(options.keySet())) {
        faults.addAll(combinations(kind, kind.parseOptions(options)));
      }
    }
    if (faults.isEmpty()) {
      throw new InvalidInputException(
          "%s has no option %s; it has interval, duration, %s"
              .formatted(
                  name,
                  String.join(" and ", options.keySet()),
                  kinds.stream()
                      .flatMap(kind -> kind.options(options.keySet()).keySet().stream())
                      .distinct()
                      .collect(Collectors.joining(", "))));
    }
    return faults;
  }

  /// Returns a fault for each combination of default values of the options that are not `given`.
  private static List<Fault> combinations(FaultKind kind, Map<FaultOption<?>, Object> given) {
    for (Map.Entry<FaultOption<?>, List<?>> option :
        kind.defaults(given.containsKey(FaultOption.LINKS)).entrySet()) {
      // A required option is left unset here, and the constructor of Fault reports it.
      if (!given.containsKey(option.getKey()) && !option.getValue().isEmpty()) {
        List<Fault> faults = new ArrayList<>();
        for (Object value : option.getValue()) {
          Map<FaultOption<?>, Object> extended = new LinkedHashMap<>(given);
          extended.put(option.getKey(), value);
          faults.addAll(combinations(kind, extended));
        }
        return faults;
      }
    }
    return List.of(new Fault(kind, given));
  }
}
