package dev.labrys.workload;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.history.PublicApi;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/// Workload options. An empty option takes the workload's default.
///
/// @param keys the number of keys that a client chooses from
/// @param clientsPerKey the number of clients that share those keys
/// @param actionsPerKey the number of actions after which a key is replaced
/// @param values the number of distinct values written, where values are not unique
/// @param reads the percentage of reads, for workloads that support it
/// @param skew the Zipf exponent of the key distribution
@PublicApi
public record WorkloadOptions(
    OptionalInt keys,
    OptionalInt clientsPerKey,
    OptionalInt actionsPerKey,
    OptionalInt values,
    OptionalInt reads,
    OptionalDouble skew) {
  private static final int MAX_READS = 99;
  private static final String NAMES = "keys, clients-per-key, ops-per-key, values, reads, skew";

  /// No options.
  public static final WorkloadOptions NONE =
      new WorkloadOptions(
          OptionalInt.empty(),
          OptionalInt.empty(),
          OptionalInt.empty(),
          OptionalInt.empty(),
          OptionalInt.empty(),
          OptionalDouble.empty());

  /// Parses options such as `keys=5,ops-per-key=100`. An empty string yields [#NONE].
  ///
  /// @throws InvalidInputException if `text` is malformed
  public static WorkloadOptions parse(String text) {
    WorkloadOptions options = NONE;
    for (String part : text.isEmpty() ? new String[0] : text.split(",", -1)) {
      int equals = part.indexOf('=');
      if (equals < 0) {
        throw new InvalidInputException(
            "expected NAME=NUMBER, where NAME is one of %s, not '%s'".formatted(NAMES, part));
      }
      options = options.with(part.substring(0, equals), part.substring(equals + 1));
    }
    return options;
  }

  private WorkloadOptions with(String name, String number) {
    return switch (name) {
      case "keys" ->
          new WorkloadOptions(
              positiveInt(name, number), clientsPerKey, actionsPerKey, values, reads, skew);
      case "clients-per-key" ->
          new WorkloadOptions(keys, positiveInt(name, number), actionsPerKey, values, reads, skew);
      case "ops-per-key" ->
          new WorkloadOptions(keys, clientsPerKey, positiveInt(name, number), values, reads, skew);
      case "values" ->
          new WorkloadOptions(
              keys, clientsPerKey, actionsPerKey, positiveInt(name, number), reads, skew);
      case "reads" ->
          new WorkloadOptions(keys, clientsPerKey, actionsPerKey, values, percent(number), skew);
      case "skew" ->
          new WorkloadOptions(keys, clientsPerKey, actionsPerKey, values, reads, exponent(number));
      default ->
          throw new InvalidInputException(
              "unknown workload option '%s'; expected one of: %s".formatted(name, NAMES));
    };
  }

  private static OptionalInt positiveInt(String name, String number) {
    try {
      int value = Integer.parseInt(number);
      if (value > 0) {
        return OptionalInt.of(value);
      }
    } catch (NumberFormatException _) {
      // Reported below.
    }
    throw new InvalidInputException(
        "%s must be a positive integer, not '%s'".formatted(name, number));
  }

  private static OptionalInt percent(String number) {
    OptionalInt percent = positiveInt("reads", number);
    if (percent.getAsInt() > MAX_READS) {
      throw new InvalidInputException(
          "reads is a percentage and must be at most %d, not %s".formatted(MAX_READS, number));
    }
    return percent;
  }

  private static OptionalDouble exponent(String number) {
    try {
      double exponent = Double.parseDouble(number);
      if (exponent >= 0 && exponent <= KeySkew.MAX_EXPONENT) {
        return OptionalDouble.of(exponent);
      }
    } catch (NumberFormatException _) {
      // Reported below.
    }
    throw new InvalidInputException(
        "skew must be a number from 0 to %s, not '%s'".formatted(KeySkew.MAX_EXPONENT, number));
  }

  /// Returns `defaults`, overridden by these options.
  public KeyPlan applyTo(KeyPlan defaults) {
    return new KeyPlan(
        keys.orElse(defaults.keys()),
        clientsPerKey.orElse(defaults.clientsPerKey()),
        actionsPerKey.orElse(defaults.actionsPerKey()),
        defaults.lifetimeNanos(),
        skew.isPresent() ? KeySkew.zipf(skew.getAsDouble()) : defaults.skew());
  }
}
