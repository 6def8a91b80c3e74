package dev.labrys.raft.node;

/// The number of repetitions of random tests: higher with `-Dnightly`.
final class Nightly {
  private Nightly() {}

  static int orElse(int nightly, int defaults) {
    return System.getProperty("nightly") == null ? defaults : nightly;
  }
}
