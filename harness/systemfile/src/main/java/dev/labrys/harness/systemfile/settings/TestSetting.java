package dev.labrys.harness.systemfile.settings;

import dev.labrys.cluster.Client;
import dev.labrys.history.PublicApi;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A setting of a test, such as its request rate. Each is declared once, here. The options of the
/// commands, the fields of system files and suites, the Java API, saved runs, the schemas and the
/// reference are all derived from [#ALL].
///
/// The settings of the system under test, which `--set` changes, are declared by its system file.
///
/// @param <T> the type of its values
/// @param name the name of the field, and of the option after `--`
/// @param shortOption an option of `labrys run` such as `-r`
/// @param defaultValue the value if neither the user nor the system has chosen one
/// @param defaultHelp how the help of `labrys run` describes the default; `%s` is `defaultValue`
@PublicApi
public record TestSetting<T>(
    String name,
    Optional<String> shortOption,
    Scope scope,
    ValueType<T> type,
    Optional<T> defaultValue,
    String description,
    String defaultHelp) {

  public static final TestSetting<String> WORKLOAD =
      new TestSetting<>(
          "workload",
          Optional.of("-w"),
          Scope.RUN,
          ValueType.NAME,
          Optional.of("mixed"),
          "What the clients do; see --list.",
          "%s, unless the system has its own");

  public static final TestSetting<Duration> TIME =
      new TestSetting<>(
          "time",
          Optional.of("-t"),
          Scope.RUN,
          ValueType.positiveDurationUpTo(Duration.ofDays(7)),
          Optional.of(Duration.ofSeconds(30)),
          "Minimum duration of the workload, such as 30s or 5m.",
          "%s, or as long as the faults need");

  public static final TestSetting<Double> RATE =
      new TestSetting<>(
          "rate",
          Optional.of("-r"),
          Scope.ANY_TEST,
          ValueType.numberUpTo(1_000_000),
          Optional.of(1_000.0),
          "Maximum operations per second across all clients, or 0 for no limit.",
          "%s, or less for simulated servers; for a running cluster, max-rate from the cluster"
              + " file");

  public static final TestSetting<Integer> CLIENTS =
      new TestSetting<>(
          "clients",
          Optional.of("-c"),
          Scope.ANY_TEST,
          ValueType.countUpTo(10_000),
          Optional.of(20),
          "Number of concurrent clients.",
          "%s; for a running cluster, max-clients from the cluster file");

  public static final TestSetting<Client.Routing> ROUTE =
      new TestSetting<>(
          "route",
          Optional.empty(),
          Scope.RUN_UNLISTED,
          ValueType.oneOf(Client.Routing.class),
          Optional.of(Client.Routing.OWN_NODE),
          "Where clients send requests: 'leader', or 'own-node' to assign each client a node that"
              + " it uses whenever possible.",
          "%s, unless the system's client finds the leader");

  public static final TestSetting<Duration> CLIENT_TIMEOUT =
      new TestSetting<>(
          "client-timeout",
          Optional.empty(),
          Scope.ANY_TEST,
          ValueType.positiveDurationUpTo(Duration.ofDays(7)),
          Optional.of(Duration.ofSeconds(2)),
          "Time to wait for a response, after which the outcome of a write is unknown. If a server"
              + " is slower, it grows up to two fifths of the recovery bound. In simulation, each"
              + " attempt also ends after 1s.",
          "%s");

  public static final TestSetting<Duration> RECOVERY =
      new TestSetting<>(
          "recovery",
          Optional.empty(),
          Scope.ANY_TEST,
          ValueType.positiveDurationUpTo(Duration.ofDays(7)),
          Optional.empty(),
          "The bound within which a healthy majority must make progress.",
          "that of the system file, or else it follows from the election timeout; see"
              + " docs/reference/liveness.md");

  public static final TestSetting<Long> VALUE_SIZE =
      new TestSetting<>(
          "value-size",
          Optional.empty(),
          Scope.ANY_TEST,
          ValueType.sizeUpTo(4 << 20),
          Optional.empty(),
          "Size to which real clients pad the values of registers, such as 64KiB.",
          "no padding");

  public static final TestSetting<Long> PRELOAD =
      new TestSetting<>(
          "preload",
          Optional.empty(),
          Scope.ANY_TEST,
          ValueType.sizeUpTo(16L << 30),
          Optional.empty(),
          "Data to write to a real cluster before the load, such as 30MiB. The audit reads a sample"
              + " of it.",
          "none");

  public static final List<TestSetting<?>> ALL =
      List.of(WORKLOAD, TIME, RATE, CLIENTS, ROUTE, CLIENT_TIMEOUT, RECOVERY, VALUE_SIZE, PRELOAD);

  /// The settings that system files, suites and hunts accept too.
  public static final List<TestSetting<?>> SHARED =
      ALL.stream().filter(setting -> setting.scope == Scope.ANY_TEST).toList();

  /// Where a setting may be chosen.
  public enum Scope {
    /// Only for a single run. Hunts and suites choose the value for each of their runs.
    RUN,
    /// Like [#RUN], but so rarely needed that `--help` omits it.
    RUN_UNLISTED,
    /// Also for all runs of a hunt, a suite or a system. Most settings have this scope.
    ANY_TEST
  }

  /// Returns the sentence of the help about the default.
  public String describeDefault() {
    return "Default: %s."
        .formatted(defaultHelp.formatted(defaultValue.map(type::format).orElse("")));
  }
}
