package dev.labrys.checker.internal;

/// The result of running a search or specialized algorithm on one partition.
public sealed interface SearchAnswer {

  /// A linearization exists: `order` lists the operations by their index in the partition.
  // Safe: instances are never compared, and their arrays are never modified.
  @SuppressWarnings("ArrayRecordComponent")
  record Linearizable(int[] order) implements SearchAnswer {}

  /// No linearization exists. `operations` are those that contradict each other, if the procedure
  /// knows them; the contradiction is complete by the last of their returns.
  ///
  /// @param isProof whether `reason` and `operations` are a complete explanation; if so, the last
  ///   of the operations is the culprit
  // Safe for the same reason as above.
  @SuppressWarnings("ArrayRecordComponent")
  record Contradiction(String reason, int[] operations, boolean isProof) implements SearchAnswer {
    public Contradiction(String reason, int[] operations) {
      this(reason, operations, false);
    }

    public static Contradiction provedBy(String reason, int... operations) {
      return new Contradiction(reason, operations, true);
    }
  }

  /// No decision within the given steps; the search can continue.
  record Undecided() implements SearchAnswer {
    public static final Undecided INSTANCE = new Undecided();
  }

  /// The check stopped because it reached the limit described by `reason`.
  record Aborted(String reason) implements SearchAnswer {
    public static final String MEMORY = "the memory limit was reached";
  }
}
