package dev.labrys.nemesis.toxiproxy.toxic;

import dev.labrys.nemesis.toxiproxy.internal.ApiException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// The toxic types: those of Toxiproxy, followed by those that Labrys adds.
public enum ToxicType {
  LATENCY,
  BANDWIDTH,
  SLOW_CLOSE,
  TIMEOUT,
  SLICER,
  LIMIT_DATA,
  RESET_PEER,
  NOOP,
  HOLD,
  DELAY,
  BLACKHOLE,
  MESSAGES;

  /// Returns the type with the given case-sensitive name.
  public static Optional<ToxicType> named(String word) {
    return Stream.of(values()).filter(type -> type.word().equals(word)).findFirst();
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Returns the attributes of this type with their default values.
  public Attributes defaultAttributes() {
    return Attributes.defaults(
        switch (this) {
          case MESSAGES -> List.of("drop", "duplicate", "reorder", "delay", "delay_max");
          case LATENCY -> List.of("latency", "jitter");
          case BANDWIDTH -> List.of("rate");
          case SLOW_CLOSE -> List.of("delay");
          case TIMEOUT, RESET_PEER -> List.of("timeout");
          case SLICER -> List.of("average_size", "size_variation", "delay");
          case LIMIT_DATA -> List.of("bytes");
          case HOLD -> List.of("refuse");
          case DELAY -> List.of("delay", "buffer");
          case NOOP, BLACKHOLE -> List.of();
        },
        this == MESSAGES ? List.of("framing") : List.of());
  }

  /// Validates the attributes of a toxic of this type.
  ///
  /// @throws ApiException if an attribute is invalid
  public void check(Attributes attributes) throws ApiException {
    if (this == MESSAGES && Framing.named(attributes.string("framing")).isEmpty()) {
      throw new ApiException(400, "framing was invalid, can be " + Framing.NAMES);
    }
  }

  /// Creates a stage that applies a toxic of this type to one link.
  public Stage stage(Attributes attributes, RandomGenerator random) {
    return switch (this) {
      case LATENCY -> new Latency(attributes, random);
      case BANDWIDTH -> new Bandwidth(attributes);
      case SLOW_CLOSE -> new SlowClose(attributes);
      case TIMEOUT -> new Timeout(attributes);
      case SLICER -> new Slicer(attributes, random);
      case LIMIT_DATA -> new LimitData(attributes);
      case RESET_PEER -> new ResetPeer(attributes);
      case NOOP -> new Noop();
      case HOLD -> new Hold(attributes);
      case DELAY -> new Delay(attributes);
      case BLACKHOLE -> new Blackhole();
      case MESSAGES -> new Messages(attributes, random);
    };
  }
}
