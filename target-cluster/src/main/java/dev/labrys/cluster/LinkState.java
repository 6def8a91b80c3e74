package dev.labrys.cluster;

import dev.labrys.cluster.config.Durations;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// The effect of a [DirectedLink] on the bytes sent over it.

public sealed interface LinkState {

  /// All traffic is blocked.
  enum Blocked implements LinkState {
    /// Data is held back and delivered once the link heals, as in a network outage that connections
    /// survive.
    HELD,
    /// Connections are closed, and so is each new one. The data in transit is lost. This affects
    /// both directions.
    CLOSED
  }

  /// Data is delayed by `delayNanos`, plus or minus up to `jitterNanos`, and stays in order.
  record Delayed(long delayNanos, long jitterNanos) implements LinkState {
    public Delayed {
      if (delayNanos <= 0 || jitterNanos < 0 || jitterNanos > delayNanos) {
        throw new IllegalArgumentException(
            "delay must be positive and jitter must not exceed it: %s and %s"
                .formatted(Durations.format(delayNanos), Durations.format(jitterNanos)));
      }
    }
  }

  /// Each message is independently dropped, duplicated, reordered or delayed, as with UDP.
  ///
  /// @param chances the probabilities of loss, duplication and reordering
  /// @param minNanos the minimum delay of a message
  /// @param maxNanos the maximum delay of a message
  record Unreliable(Chances chances, long minNanos, long maxNanos) implements LinkState {
    public Unreliable {
      if (minNanos < 0 || maxNanos < minNanos) {
        throw new IllegalArgumentException(
            "invalid delay range %s..%s"
                .formatted(Durations.format(minNanos), Durations.format(maxNanos)));
      }
    }

    private Unreliable delayedBy(long extraMin, long extraMax) {
      return new Unreliable(chances, minNanos + extraMin, maxNanos + extraMax);
    }
  }

  /// Packets are dropped independently at a rate of `lost` per million. The others are delayed by
  /// `delayNanos`, plus or minus up to `jitterNanos`. TCP retransmits dropped packets, so data is
  /// delayed but never lost.
  record Lossy(int lost, long delayNanos, long jitterNanos) implements LinkState {
    public Lossy {
      if (lost <= 0 || lost > Chances.ALL) {
        throw new IllegalArgumentException(
            "packet loss must be between 1 and 1000000 ppm: %d".formatted(lost));
      }
      if (delayNanos < 0 || jitterNanos < 0 || jitterNanos > delayNanos) {
        throw new IllegalArgumentException(
            "delay must not be negative and jitter must not exceed it: %s and %s"
                .formatted(Durations.format(delayNanos), Durations.format(jitterNanos)));
      }
    }
  }

  /// All connections of the link together carry at most `limit` bytes per second.
  ///
  /// @param rest what else happens to the data; neither blocked nor throttled
  record Throttled(long limit, Optional<LinkState> rest) implements LinkState {
    public Throttled {
      if (limit <= 0) {
        throw new IllegalArgumentException("bandwidth must be positive: " + limit);
      }
    }

    private LinkState with(LinkState other) {
      if (other instanceof Blocked) {
        return other;
      }
      return new Throttled(
          Math.min(limit, other.bytesPerSecond().orElse(limit)),
          Stream.concat(rest.stream(), other.unthrottled().stream()).reduce(LinkState::and));
    }
  }

  /// Returns the limit on the bandwidth, if there is one.
  default OptionalLong bytesPerSecond() {
    return this instanceof Throttled throttled
        ? OptionalLong.of(throttled.limit())
        : OptionalLong.empty();
  }

  /// Returns this state without its limit on the bandwidth; empty if nothing else remains.
  default Optional<LinkState> unthrottled() {
    return this instanceof Throttled throttled ? throttled.rest() : Optional.of(this);
  }

  /// The probabilities that a message is dropped, duplicated or reordered, in parts per million.
  record Chances(int drop, int duplicate, int reorder) {
    private static final int ALL = 1_000_000;

    public Chances {
      for (int chance : new int[] {drop, duplicate, reorder}) {
        if (chance < 0 || chance > ALL) {
          throw new IllegalArgumentException(
              "probability must be between 0 and 1000000 ppm: " + chance);
        }
      }
    }

    /// Returns the pairwise maximum of both sets of probabilities.
    Chances and(Chances other) {
      return new Chances(
          Math.max(drop, other.drop),
          Math.max(duplicate, other.duplicate),
          Math.max(reorder, other.reorder));
    }
  }

  /// Returns the combined effect of this state and `other`: a blocked link stays blocked, delays
  /// add up, and the higher probability and the lower bandwidth win. Message loss takes precedence
  /// over packet loss, because a proxy that drops messages does not see packets.
  default LinkState and(LinkState other) {
    return switch (this) {
      case Blocked blocked -> other == Blocked.CLOSED ? other : blocked;
      case Throttled throttled -> throttled.with(other);
      case Delayed(long delay, long jitter) ->
          switch (other) {
            case Blocked _, Throttled _ -> other.and(this);
            case Delayed(long extra, long extraJitter) ->
                new Delayed(delay + extra, jitter + extraJitter);
            case Unreliable unreliable -> unreliable.delayedBy(delay - jitter, delay + jitter);
            case Lossy(int lost, long extra, long extraJitter) ->
                new Lossy(lost, delay + extra, jitter + extraJitter);
          };
      case Unreliable unreliable ->
          switch (other) {
            case Unreliable(Chances extra, long min, long max) ->
                new Unreliable(
                    unreliable.chances.and(extra),
                    unreliable.minNanos + min,
                    unreliable.maxNanos + max);
            case Lossy(int _, long delay, long jitter) ->
                unreliable.delayedBy(delay - jitter, delay + jitter);
            case Blocked _, Throttled _, Delayed _ -> other.and(this);
          };
      case Lossy(int lost, long delay, long jitter) ->
          switch (other) {
            case Lossy(int otherLost, long extra, long extraJitter) ->
                new Lossy(Math.max(lost, otherLost), delay + extra, jitter + extraJitter);
            case Blocked _, Throttled _, Delayed _, Unreliable _ -> other.and(this);
          };
    };
  }
}
