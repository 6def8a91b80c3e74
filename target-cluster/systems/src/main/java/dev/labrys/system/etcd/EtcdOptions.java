package dev.labrys.system.etcd;

import dev.labrys.cluster.config.InvalidInputException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;

/// The options of etcd and its clients.
///
/// @param flags additional command-line flags for etcd
/// @param readsLocally whether a server reads from its local state, which may be stale
/// @param executable the path of the etcd binary, or empty to search the `PATH`
record EtcdOptions(List<String> flags, boolean readsLocally, String executable) {
  private static final Set<String> FLAGS =
      new TreeSet<>(
          Set.of(
              "election-timeout",
              "heartbeat-interval",
              "max-snapshots",
              "max-wals",
              "pre-vote",
              "quota-backend-bytes",
              "snapshot-count"));

  public EtcdOptions {
    flags = List.copyOf(flags);
  }

  /// Returns the maximum time that a follower waits before starting an election: twice etcd's
  /// election timeout, which defaults to one second.
  Duration electionTimeout() {
    String prefix = "--election-timeout=";
    long millis =
        flags.stream()
            .filter(flag -> flag.startsWith(prefix))
            .map(flag -> flag.substring(prefix.length()))
            .filter(value -> value.matches("\\d{1,9}"))
            .mapToLong(Long::parseLong)
            .reduce(1_000, (_, later) -> later);
    return Duration.ofMillis(2 * millis);
  }

  static SequencedMap<String, String> descriptions() {
    SequencedMap<String, String> descriptions = new LinkedHashMap<>();
    descriptions.put("reads=linearizable", "With 'local', reads may be stale");
    descriptions.put("bin", "The etcd binary, if not the one on the PATH");
    FLAGS.forEach(flag -> descriptions.put(flag, "The value of etcd's flag --" + flag));
    return descriptions;
  }

  /// Parses options: `reads=local`, `bin=PATH`, or `KEY=VALUE` for a flag of etcd.
  ///
  /// @throws InvalidInputException if an option is unknown; the message lists the valid options
  static EtcdOptions parse(List<String> settings) {
    List<String> flags = new ArrayList<>();
    boolean readsLocally = false;
    String executable = "";
    for (String setting : settings) {
      int equals = setting.indexOf('=');
      String key = equals < 0 ? setting : setting.substring(0, equals);
      String value = setting.substring(equals + 1);
      if (key.equals("reads") && value.matches("linearizable|local")) {
        readsLocally = value.equals("local");
      } else if (key.equals("bin") && equals > 0 && !value.isEmpty()) {
        executable = value;
      } else if (FLAGS.contains(key) && value.matches("[a-z0-9]{1,20}")) {
        flags.add("--" + setting);
      } else {
        throw new InvalidInputException(
            "invalid etcd setting '%s'; expected reads=linearizable|local, bin=PATH, %s=VALUE"
                .formatted(setting, String.join("=VALUE, ", FLAGS)));
      }
    }
    return new EtcdOptions(flags, readsLocally, executable);
  }
}
