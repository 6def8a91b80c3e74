package dev.labrys.nemesis;

import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.config.InvalidInputException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/// An option of a kind of fault, such as `delay=200ms`.
///
/// @param name the text before the `=`
/// @param reader validates a value and returns its canonical text
/// @param defaults the default values. Random faults draw one of them; schedules and plans use the
///   first. If there are none, the option is required
record FaultOption(String name, UnaryOperator<String> reader, List<String> defaults) {
  static final String TARGET = "target";
  static final String LINKS = "links";
  private static final long ONE_HUNDRED_PERCENT = 1_000_000;

  FaultOption {
    defaults = List.copyOf(defaults);
  }

  /// Returns the `target` option, which is required in schedules and plans.
  static FaultOption target(String... defaults) {
    return new FaultOption(TARGET, text -> Target.parse(text).toString(), List.of(defaults));
  }

  /// Returns the `target` option for nodes that are not yet members, and so have no role.
  static FaultOption newNodes() {
    return new FaultOption(
        TARGET,
        text -> {
          Target target = Target.parse(text);
          boolean areNumbered =
              target.named().stream().allMatch(node -> node.name().matches("n[1-9]\\d*"));
          if (target.named().isEmpty() || !areNumbered) {
            throw new InvalidInputException("expected names of new nodes such as n6, not " + text);
          }
          return target.toString();
        },
        List.of());
  }

  static FaultOption links() {
    return new FaultOption(LINKS, text -> Link.print(Link.parse(text)), List.of());
  }

  /// Returns the option that selects the direction of the affected links.
  static FaultOption direction() {
    return oneOf("direction", Fault.Direction.values()).withDefaults("outbound");
  }

  static FaultOption time(String name, LongConsumer check, String... defaults) {
    return checked(name, check, Durations::parse, Durations::format, defaults);
  }

  static FaultOption percentage(String name, LongConsumer check, String... defaults) {
    LongConsumer nonZero =
        millionths -> {
          if (millionths == 0) {
            throw new InvalidInputException("0% has no effect");
          }
          check.accept(millionths);
        };
    return checked(name, nonZero, Percentage::parse, Percentage::print, defaults);
  }

  static FaultOption probability(String name, String... defaults) {
    return checked(
        name,
        millionths -> {
          if (millionths < 0 || millionths > ONE_HUNDRED_PERCENT) {
            throw new InvalidInputException("expected 0% to 100%");
          }
        },
        Percentage::parse,
        Percentage::print,
        defaults);
  }

  /// Returns an option for a range of durations, from which one is drawn for each message.
  static FaultOption range(String name, String defaults) {
    return new FaultOption(name, text -> TimeRange.parse(text).toString(), List.of(defaults));
  }

  /// Returns an option whose allowed and default values are `choices`.
  static FaultOption oneOf(String name, Enum<?>... choices) {
    List<String> words = Arrays.stream(choices).map(FaultOption::word).toList();
    return new FaultOption(
        name,
        text -> {
          if (!words.contains(text)) {
            throw new InvalidInputException("expected one of " + String.join(", ", words));
          }
          return text;
        },
        words);
  }

  /// Returns a copy with different default values.
  FaultOption withDefaults(String... values) {
    return new FaultOption(name, reader, List.of(values));
  }

  static String word(Enum<?> choice) {
    return choice.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static FaultOption checked(
      String name,
      LongConsumer check,
      ToLongFunction<String> parser,
      LongFunction<String> printer,
      String... defaults) {
    return new FaultOption(
        name,
        text -> {
          long value = parser.applyAsLong(text);
          check.accept(value);
          return printer.apply(value);
        },
        List.of(defaults));
  }

  /// Returns the canonical text of a value.
  ///
  /// @throws InvalidInputException if `text` is not a valid value
  String read(FaultKind fault, String text) {
    try {
      return reader.apply(text);
    } catch (IllegalArgumentException e) {
      throw new InvalidInputException(
          "%s: %s=%s: %s".formatted(fault, name, text, e.getMessage()), e);
    }
  }
}
