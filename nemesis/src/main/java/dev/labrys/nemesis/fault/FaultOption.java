package dev.labrys.nemesis.fault;

import dev.labrys.cluster.CrashTrigger;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeConditions.Timers;
import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.Tactic;
import dev.labrys.cluster.WallClock;
import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.config.InvalidInputException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;

/// An option of faults, with the type, the valid range and the text form of its values. Each
/// [FaultKind] lists the options that it has, and their defaults.
///
/// @param <T> the type of its values
public final class FaultOption<T> {
  public static final FaultOption<Target> TARGET = of("target", Target.class, Target::parse);
  public static final FaultOption<LinkSet> LINKS = of("links", LinkSet.class, LinkSet::parse);
  public static final FaultOption<Fault.Direction> DIRECTION =
      choice("direction", Fault.Direction.class);
  public static final FaultOption<SplitLayout> LAYOUT = choice("layout", SplitLayout.class);

  public static final FaultOption<Duration> DELAY =
      duration("delay", nanos -> require(nanos > 0, "expected a positive duration"));
  public static final FaultOption<Duration> JITTER =
      duration("jitter", nanos -> require(nanos >= 0, "expected a non-negative duration"));

  /// The range from which a delay is drawn for each message.
  public static final FaultOption<TimeRange> DELAY_RANGE =
      of("delay", TimeRange.class, TimeRange::parse);

  public static final FaultOption<Bandwidth> SPEED = of("rate", Bandwidth.class, Bandwidth::parse);

  public static final FaultOption<Percentage> DROP = probability("drop");
  public static final FaultOption<Percentage> DUPLICATE = probability("duplicate");
  public static final FaultOption<Percentage> REORDER = probability("reorder");
  public static final FaultOption<Percentage> PACKET_LOSS =
      nonZero(
          "drop",
          millionths ->
              new LinkState.Lossy(
                  Math.clamp(millionths, Integer.MIN_VALUE, Integer.MAX_VALUE), 0, 0));

  public static final FaultOption<CrashTrigger.After> AFTER =
      choice("after", CrashTrigger.After.class);
  public static final FaultOption<CrashTrigger.Loss> LOSS = choice("how", CrashTrigger.Loss.class);
  public static final FaultOption<Integer> NUMBER =
      of(
          "number",
          Integer.class,
          text -> {
            require(text.matches("[1-9]\\d{0,5}"), "expected a positive number");
            return Integer.valueOf(text);
          });
  public static final FaultOption<Percentage> CHANCE = probability("chance");

  public static final FaultOption<Percentage> TIMER_RATE = nonZero("rate", Timers::drifting);
  public static final FaultOption<Percentage> CLOCK_RATE = nonZero("rate", WallClock::drifting);
  public static final FaultOption<Duration> OFFSET = duration("offset", WallClock::ahead);
  public static final FaultOption<Duration> PERIOD =
      duration("period", nanos -> WallClock.strobing(1, nanos));

  public static final FaultOption<NodeFiles.Part> FILE = choice("file", NodeFiles.Part.class);
  public static final FaultOption<NodeFiles.DamageType> DAMAGE_TYPE =
      choice("how", NodeFiles.DamageType.class);

  public static final FaultOption<Tactic.Kind> TACTIC = choice("tactic", Tactic.Kind.class);
  public static final FaultOption<Duration> ELECTION_TIMEOUT =
      duration("election-timeout", nanos -> require(nanos >= 1_000_000, "expected at least 1ms"));

  /// A reference to commands of the system, which the nemesis replaces with one of them.
  public static final FaultOption<Runbook.Declaration> NAME =
      of("name", Runbook.Declaration.class, Runbook.Declaration::named);

  private final String name;
  private final Class<T> type;
  private final Function<String, T> parser;
  private final Function<T, String> printer;

  /// Throws an `IllegalArgumentException` for a value that is out of range.
  private final Consumer<T> check;

  private FaultOption(
      String name,
      Class<T> type,
      Function<String, T> parser,
      Function<T, String> printer,
      Consumer<T> check) {
    this.name = name;
    this.type = type;
    this.parser = parser;
    this.printer = printer;
    this.check = check;
  }

  private static <T> FaultOption<T> of(String name, Class<T> type, Function<String, T> parser) {
    return new FaultOption<>(name, type, parser, Object::toString, _ -> {});
  }

  private static FaultOption<Duration> duration(String name, LongConsumer check) {
    return new FaultOption<>(
        name,
        Duration.class,
        text -> Duration.ofNanos(Durations.parse(text)),
        value -> Durations.format(value.toNanos()),
        value -> check.accept(value.toNanos()));
  }

  private static FaultOption<Percentage> probability(String name) {
    return percentage(
        name,
        millionths ->
            require(
                millionths >= 0 && millionths <= Percentage.of(100).millionths(),
                "expected 0% to 100%"));
  }

  private static FaultOption<Percentage> nonZero(String name, LongConsumer check) {
    return percentage(
        name, check.andThen(millionths -> require(millionths != 0, "0% has no effect")));
  }

  private static FaultOption<Percentage> percentage(String name, LongConsumer check) {
    return new FaultOption<>(
        name,
        Percentage.class,
        Percentage::parse,
        Percentage::toString,
        value -> check.accept(value.millionths()));
  }

  private static <E extends Enum<E>> FaultOption<E> choice(String name, Class<E> type) {
    List<E> choices = List.of(type.getEnumConstants());
    List<String> words = choices.stream().map(FaultOption::word).toList();
    Function<String, E> parser =
        text -> {
          require(words.contains(text), "expected one of " + String.join(", ", words));
          return choices.get(words.indexOf(text));
        };
    return new FaultOption<>(name, type, parser, FaultOption::word, _ -> {});
  }

  /// Returns the text form of a constant, such as `power-loss`.
  static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static void require(boolean isValid, String message) {
    if (!isValid) {
      throw new InvalidInputException(message);
    }
  }

  /// @throws InvalidInputException if `text` is malformed
  T parse(FaultKind kind, String text) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException e) {
      throw InvalidInputException.in("%s: %s=%s".formatted(kind, name, text), e);
    }
  }

  /// @throws InvalidInputException if `value` is out of range
  void check(FaultKind kind, Object value) {
    try {
      check.accept(cast(value));
    } catch (IllegalArgumentException e) {
      throw InvalidInputException.in("%s: %s=%s".formatted(kind, name, print(value)), e);
    }
  }

  String print(Object value) {
    return printer.apply(cast(value));
  }

  T cast(Object value) {
    return type.cast(value);
  }

  /// Returns the name of this option in the text form of faults.
  @Override
  public String toString() {
    return name;
  }
}
