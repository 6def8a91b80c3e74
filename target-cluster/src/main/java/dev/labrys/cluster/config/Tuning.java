package dev.labrys.cluster.config;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/// The recovery bound and the load that a system file, a suite or a command has chosen. Labrys
/// chooses what is absent.
///
/// @param rate the total number of operations per second
public record Tuning(
    Optional<Duration> recovery,
    Optional<Duration> clientTimeout,
    Optional<Long> rate,
    Optional<Integer> clients) {
  public static final Tuning NONE =
      new Tuning(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  public static final Set<String> FIELDS = Set.of("recovery", "client-timeout", "rate", "clients");
  public static final int MAX_RATE = 1_000_000;
  public static final int MAX_CLIENTS = 10_000;

  /// Reads the [#FIELDS] of a mapping.
  public static Tuning parse(YamlFields fields) {
    return new Tuning(
        fields.optional("recovery", YamlFields::duration),
        fields.optional("client-timeout", YamlFields::duration),
        fields.optional("rate", yaml -> (long) YamlFields.integer(yaml, 1, MAX_RATE)),
        fields.optional("clients", yaml -> YamlFields.integer(yaml, 1, MAX_CLIENTS)));
  }

  /// Returns these values, and those of `defaults` where they are absent.
  public Tuning or(Tuning defaults) {
    return new Tuning(
        recovery.or(defaults::recovery),
        clientTimeout.or(defaults::clientTimeout),
        rate.or(defaults::rate),
        clients.or(defaults::clients));
  }

  /// Returns only the bound and the timeout.
  public Tuning withoutLoad() {
    return new Tuning(recovery, clientTimeout, Optional.empty(), Optional.empty());
  }
}
