package dev.labrys.raft.node;

import java.util.random.RandomGenerator;

/// A random number generator for election timeouts, which only need to differ between nodes and
/// restarts. The algorithm is SplitMix64 (Steele, Lea and Flood, OOPSLA 2014).
final class SplitMix implements RandomGenerator {
  private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;

  private long state;

  SplitMix(long seed) {
    state = seed;
  }

  /// Returns a generator with a seed that is unique to this process.
  static SplitMix of(NodeOptions options) {
    long identity = 31L * options.cluster().hashCode() + options.node().number();
    return new SplitMix(
        identity * GOLDEN_GAMMA ^ System.nanoTime() ^ ProcessHandle.current().pid() << 32);
  }

  @Override
  public long nextLong() {
    state += GOLDEN_GAMMA;
    long mixed = (state ^ state >>> 30) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
    return mixed ^ mixed >>> 31;
  }
}
