package dev.labrys.cluster.machine;

import dev.labrys.cluster.LinkState;
import java.util.Optional;

/// How a kernel link holds packets back: by a delay with jitter, and by its speed.
record Shaping(long delayNanos, long jitterNanos, long bytesPerSecond) {
  /// With a speed, even one as high as this, netem keeps the order of packets despite jitter.
  private static final long FULL_SPEED = 12_500_000_000L;

  static final Shaping NONE = new Shaping(0, 0, FULL_SPEED);

  /// Returns the shaping of a link; empty if its packets pass at once, or not at all.
  static Optional<Shaping> of(LinkState state) {
    long speed = state.bytesPerSecond().orElse(FULL_SPEED);
    Shaping shaping =
        switch (state.unthrottled().orElse(null)) {
          case LinkState.Delayed(long delay, long jitter) -> new Shaping(delay, jitter, speed);
          case LinkState.Lossy(int _, long delay, long jitter) -> new Shaping(delay, jitter, speed);
          case null, default -> new Shaping(0, 0, speed);
        };
    return shaping.equals(NONE) ? Optional.empty() : Optional.of(shaping);
  }
}
