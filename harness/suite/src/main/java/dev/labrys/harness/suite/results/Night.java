package dev.labrys.harness.suite.results;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;

/// One execution of a suite.
///
/// @param file the path of the suite file
/// @param elapsedNanos the part of the budget that has been used
public record Night(String file, long beganMillis, long elapsedNanos) {
  /// Results that are further apart may come from other versions of the systems or the machine.
  private static final Duration MAX_LENGTH = Duration.ofHours(16);

  public Instant began() {
    return Instant.ofEpochMilli(beganMillis);
  }

  /// Returns whether work that began at `time` can belong to this night.
  public boolean includes(Instant time) {
    return Duration.between(began(), time).abs().compareTo(MAX_LENGTH) <= 0;
  }

  public Night plus(long nanos) {
    return new Night(file, beganMillis, elapsedNanos + nanos);
  }

  LocalDate date() {
    return LocalDate.ofInstant(began(), ZoneOffset.UTC);
  }
}
