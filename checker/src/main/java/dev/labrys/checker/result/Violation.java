package dev.labrys.checker.result;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// A proven violation of a property by the system under test.
///
/// Verdicts, deduplication and shrinking use its [#id] only. The evidence is for display only, and
/// no logic may depend on its wording.
///
/// @param property the name of the property: `linearizable register`, `Election Safety`
/// @param nodes the nodes involved, the one at fault first; empty if they are not known
/// @param onsetNanos the time from which the cluster owed what it failed to do; for a violation
///   without a duration, the same as `timeNanos`
/// @param timeNanos the time since the start of the run at which the violation became certain
/// @param evidence the observations that prove it: a sentence, and any further lines of detail
/// @param place where in the code a node crashed or deadlocked, without line numbers; otherwise
///   empty
/// @param ownHeadline replaces the [#headline] of its kind
public record Violation(
    String property,
    Kind kind,
    List<String> nodes,
    long onsetNanos,
    long timeNanos,
    String evidence,
    String place,
    Optional<String> ownHeadline) {

  /// Orders violations by kind, data loss first, and then by time.
  public static final Comparator<Violation> BY_SEVERITY =
      Comparator.comparing(Violation::kind).thenComparingLong(Violation::timeNanos);

  /// The property that a crash violates.
  public static final String NO_CRASH = "No Crash";

  /// The invariant that a node violates when it serves a read from outdated state.
  public static final String LINEARIZABLE_READS = "Linearizable Reads";

  /// The invariant that a node violates when it serves a read that no majority has confirmed.
  public static final String READ_QUORUM = "Read Quorum";

  public Violation {
    nodes = List.copyOf(nodes);
  }

  /// Creates a violation without a duration.
  public Violation(
      String property,
      Kind kind,
      List<String> nodes,
      long timeNanos,
      String evidence,
      String place) {
    this(property, kind, nodes, timeNanos, timeNanos, evidence, place, Optional.empty());
  }

  /// Creates a violation without a duration that is not a crash.
  public Violation(
      String property, Kind kind, List<String> nodes, long timeNanos, String evidence) {
    this(property, kind, nodes, timeNanos, evidence, "");
  }

  /// The kind of violation, in the order in which violations are reported. Users' files refer to
  /// the names of these constants.
  public enum Kind {
    /// An acknowledged write was never overwritten, and the final reads of the cluster or of a
    /// leader do not return it.
    LOST_WRITE("lost write", Category.SAFETY),
    /// The internal state of the nodes violates an invariant of Raft.
    INVARIANT("invariant violation", Category.SAFETY),
    /// At the end of a run, a replica has different data than the cluster or another replica.
    DIVERGED_REPLICA("diverged replica", Category.SAFETY),
    /// A stored value is not in the format in which clients write.
    CORRUPT_VALUE("corrupt value", Category.SAFETY),
    /// A read returned the value of a write that was reported as failed.
    ABORTED_READ("aborted read", Category.SAFETY),
    /// A read returned a value that had already been replaced.
    STALE_READ("stale read", Category.SAFETY),
    /// The history breaks a [Rule] of its workload, whose name is the property.
    GUARANTEE("broken guarantee", Category.SAFETY),
    /// Any other history that the model does not allow.
    INCONSISTENT_HISTORY("inconsistent history", Category.SAFETY),
    /// A node repeatedly failed to restart after a fault that it must tolerate.
    FAILED_RESTART("failed restart", Category.NODE_FAILURE),
    /// A node exited, and no fault explains it.
    CRASH("crash", Category.NODE_FAILURE),
    /// Nodes keep exchanging messages or firing timers while time hardly advances.
    LIVELOCK("livelock", Category.NODE_FAILURE),
    /// A node never finishes handling an input.
    HANG("hang", Category.NODE_FAILURE),
    /// A node has used up its memory, files or timers, as by a leak.
    RESOURCE_EXHAUSTION("resource exhaustion", Category.NODE_FAILURE),
    /// Clients were not served within the recovery bound, although a majority was healthy.
    NO_RECOVERY("no recovery", Category.LIVENESS),
    /// Entries were not committed, or not applied by all nodes, within the recovery bound.
    STUCK_REPLICA("stuck replica", Category.LIVENESS),
    /// A healthy cluster kept replacing its leader.
    UNSTABLE_LEADERSHIP("unstable leadership", Category.LIVENESS),
    /// An admin operation kept failing on a healthy cluster for longer than the recovery bound.
    FAILED_ADMIN_OPERATION("failed admin operation", Category.LIVENESS),
    /// A running node of a healthy cluster left a request unanswered, although it promises to
    /// answer every request.
    UNANSWERED_REQUEST("unanswered request", Category.LIVENESS);

    private enum Category {
      SAFETY,
      NODE_FAILURE,
      LIVENESS
    }

    private final String label;
    private final Category category;

    Kind(String label, Category category) {
      this.label = label;
      this.category = category;
    }

    /// Returns the name that reports use.
    public String label() {
      return label;
    }

    /// Returns whether data or the state of a node was wrong, as opposed to a node failing.
    public boolean isSafety() {
      return category == Category.SAFETY;
    }

    /// Returns whether a client has seen the violation, and not only an observer of the nodes.
    public boolean affectsClients() {
      return isSafety()
          ? this != INVARIANT && this != DIVERGED_REPLICA
          : isLiveness() && this != STUCK_REPLICA && this != UNSTABLE_LEADERSHIP;
    }

    /// Returns whether the cluster only failed to make progress.
    public boolean isLiveness() {
      return category == Category.LIVENESS;
    }
  }

  /// The identity of a violation. Violations with equal ids are duplicates.
  public record Id(String property, Kind kind, String place) {}

  /// Returns this violation with an earlier onset.
  public Violation since(long nanos) {
    return new Violation(property, kind, nodes, nanos, timeNanos, evidence, place, ownHeadline);
  }

  /// Returns what went wrong as a short sentence, without times, values or a period.
  public String headline() {
    String node = nodes.isEmpty() ? "a node" : nodes.getFirst();
    return ownHeadline.orElse(
        switch (kind) {
          case LOST_WRITE -> "an acknowledged write was lost";
          case INVARIANT -> property + " is violated";
          case DIVERGED_REPLICA -> "the replica of %s differs from another".formatted(node);
          case CORRUPT_VALUE -> "a stored value is corrupt";
          case ABORTED_READ -> "a write that was reported as failed took effect";
          case STALE_READ -> "a read returned an outdated value";
          case GUARANTEE -> "a guarantee is broken: " + property;
          case INCONSISTENT_HISTORY -> "no order of the operations explains their results";
          case FAILED_RESTART -> node + " failed to restart";
          case CRASH -> node + " crashed";
          case LIVELOCK -> "the nodes are busy in an endless loop";
          case HANG -> node + " hangs";
          case RESOURCE_EXHAUSTION -> node + " ran out of resources";
          case NO_RECOVERY -> "the cluster stopped serving";
          case STUCK_REPLICA -> "the replica of %s is stuck".formatted(node);
          case UNSTABLE_LEADERSHIP -> "a healthy cluster did not keep its leader";
          case FAILED_ADMIN_OPERATION -> "a %s kept failing".formatted(property);
          case UNANSWERED_REQUEST -> node + " left a request unanswered";
        });
  }

  public Id id() {
    return new Id(property, kind, place);
  }

  /// Returns whether the property names this violation, because its kind has many.
  public boolean hasOwnName() {
    return kind == Kind.INVARIANT || kind == Kind.GUARANTEE;
  }

  /// Returns a short name: `lost write`, `Election Safety`.
  public String title() {
    return hasOwnName() ? property : kind.label();
  }

  /// Returns the title and the first line of the evidence as one sentence.
  public String describe() {
    return kind == Kind.INVARIANT
        ? String.format(
            Locale.ROOT, "%s is violated at %.3f s: %s", property, timeNanos / 1e9, summary())
        : title() + ": " + summary();
  }

  /// Returns the sentence that follows the [#headline], which names an invariant already.
  public String describeBelowHeadline() {
    return kind == Kind.INVARIANT
        ? String.format(Locale.ROOT, "at %.3f s, %s", timeNanos / 1e9, summary())
        : describe();
  }

  private String summary() {
    return evidence.lines().findFirst().orElse("");
  }

  /// Returns the other lines of the evidence, such as the frames of a stack.
  public List<String> details() {
    return evidence.lines().skip(1).toList();
  }
}
