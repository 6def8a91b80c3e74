package dev.labrys.checker.run.liveness;

import dev.labrys.checker.result.Violation;
import dev.labrys.history.record.Request;
import java.util.Comparator;
import java.util.Optional;

/// Something that a cluster owes in a [HealthyWindow].
///
/// @param node the node that owes it; empty for the cluster as a whole
/// @param key the object of a request, such as `key 3 of register`, or for other kinds the name of
///   a group; empty for any
public record Obligation(Kind kind, String node, String key) {
  /// Orders obligations so that a likely cause precedes its symptoms: an outage of the whole
  /// cluster, a stuck replica, and the rest.
  static final Comparator<Obligation> WIDEST_FIRST =
      Comparator.comparing((Obligation each) -> !each.key.isEmpty())
          .thenComparing(each -> each.isRequest() && !each.node.isEmpty())
          .thenComparing(Obligation::kind);

  /// What is owed, and what its violation is called.
  enum Kind {
    WRITE(Violation.Kind.NO_RECOVERY, "recovery"),
    READ(Violation.Kind.NO_RECOVERY, "recovery"),
    LEADER(Violation.Kind.NO_RECOVERY, "recovery"),
    /// A replica catches up within its [budget of bytes][Transfers].
    CATCH_UP(Violation.Kind.STUCK_REPLICA, "replicas"),
    /// Until then, it advances or receives its data.
    PROGRESS(Violation.Kind.STUCK_REPLICA, "replicas"),
    LASTING_LEADER(Violation.Kind.UNSTABLE_LEADERSHIP, "leadership"),
    MEMBERSHIP_CHANGE(Violation.Kind.FAILED_ADMIN_OPERATION, "membership change"),
    LEADERSHIP_TRANSFER(Violation.Kind.FAILED_ADMIN_OPERATION, "leadership transfer");

    final Violation.Kind violation;
    final String property;

    Kind(Violation.Kind violation, String property) {
      this.violation = violation;
      this.property = property;
    }

    /// Returns the kind of obligation that a request tests, or empty if the request needs no
    /// replication, such as a poll.
    static Optional<Kind> of(Request request) {
      return switch (request.access()) {
        case WRITE -> Optional.of(WRITE);
        case READ -> Optional.of(READ);
        case LOCAL -> Optional.empty();
      };
    }

    /// Returns the kind of a request that has shown that the system supports it.
    static Optional<Kind> servedBy(Request request) {
      return of(request).filter(kind -> kind == WRITE ? request.hasChangedState() : request.isOk());
    }
  }

  static Obligation of(Kind kind) {
    return new Obligation(kind, "", "");
  }

  boolean isRequest() {
    return kind == Kind.WRITE || kind == Kind.READ;
  }

  /// Returns the headline of a violation, unless that of its kind says as much.
  Optional<String> headline() {
    String verb = kind == Kind.WRITE ? "written" : "read";
    String through = node.isEmpty() ? "" : " through " + node;
    return switch (kind) {
      case WRITE, READ ->
          Optional.of(
              key.isEmpty()
                  ? "%s stopped succeeding%s"
                      .formatted(kind == Kind.WRITE ? "writes" : "reads", through)
                  : "%s could not be %s%s".formatted(key, verb, through));
      case LEADER -> Optional.of("the group %s had no leader".formatted(key));
      case CATCH_UP -> Optional.of("the replica of %s does not catch up".formatted(node));
      case PROGRESS -> Optional.of("the replica of %s is stuck".formatted(node));
      case LASTING_LEADER, MEMBERSHIP_CHANGE, LEADERSHIP_TRANSFER -> Optional.empty();
    };
  }

  /// Returns a clause that says that this was not met.
  String describeFailure() {
    String scope =
        (key.isEmpty() ? "" : " of " + key) + (node.isEmpty() ? "" : " by a client of " + node);
    String group = key.isEmpty() ? "" : " in group " + key;
    return switch (kind) {
      case WRITE -> "no write%s succeeded".formatted(scope);
      case READ -> "no read%s succeeded".formatted(scope);
      case LEADER -> "no leader was seen" + group;
      case CATCH_UP -> node + " did not catch up" + group;
      case PROGRESS -> node + " made no progress" + group;
      case LASTING_LEADER -> "one leader after another was deposed" + group;
      case MEMBERSHIP_CHANGE, LEADERSHIP_TRANSFER -> "every %s failed".formatted(kind.property);
    };
  }
}
