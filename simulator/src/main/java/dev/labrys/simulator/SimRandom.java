package dev.labrys.simulator;

import dev.labrys.history.Seed;
import java.util.random.RandomGenerator;

/// A fast random number generator that yields the same values on every JDK.
///
/// The JDK does not specify how it draws from a range, and has changed the algorithm before, so
/// bounded values come from [Randoms]. The generator is SplitMix64 (Steele, Lea and Flood, OOPSLA
/// 2014).
public final class SimRandom implements RandomGenerator {
  private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;

  private long state;

  private SimRandom(long state) {
    this.state = state;
  }

  /// Returns the stream `name` of `seed`.
  public static SimRandom of(Seed seed, String name) {
    return new SimRandom(seed.stream(name).nextLong());
  }

  @Override
  public long nextLong() {
    state += GOLDEN_GAMMA;
    long bits = (state ^ (state >>> 30)) * 0xBF58476D1CE4E5B9L;
    bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
    return bits ^ (bits >>> 31);
  }

  @Override
  public boolean nextBoolean() {
    return nextLong() < 0;
  }

  @Override
  public long nextLong(long bound) {
    return nextLong(0, bound);
  }

  @Override
  public long nextLong(long origin, long bound) {
    if (origin >= bound) {
      throw new IllegalArgumentException(
          "origin %d must be less than bound %d".formatted(origin, bound));
    }
    return origin + Randoms.below(this, bound - origin);
  }

  @Override
  public int nextInt(int bound) {
    return nextInt(0, bound);
  }

  @Override
  public int nextInt(int origin, int bound) {
    return (int) nextLong(origin, bound);
  }
}
