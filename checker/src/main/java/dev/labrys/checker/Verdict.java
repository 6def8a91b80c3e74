package dev.labrys.checker;

import dev.labrys.history.ListView;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.List;

/// The result of a check. [Valid] always carries a proof, and [Invalid] a counterexample.
public sealed interface Verdict {

  /// Returns the cost of the check and the procedures that decided it.
  Effort effort();

  /// The history is allowed. There is one certificate per partition.
  record Valid(List<Certificate> certificates, Effort effort) implements Verdict {
    public Valid {
      certificates = List.copyOf(certificates);
    }
  }

  /// The history is not allowed.
  record Invalid(Counterexample counterexample, Effort effort) implements Verdict {}

  /// A limit was reached before the history was proved valid or invalid.
  ///
  /// @param reason a description of the limit
  /// @param key the first partition that reached it
  /// @param established how many operations of that partition were linearized before the check
  ///   stopped
  /// @param operations the number of operations in that partition
  record Undecided(String reason, Value key, int established, int operations, Effort effort)
      implements Verdict {}

  /// An order in which the operations of one partition may have taken effect one at a time.
  /// Operations of unknown outcome that are not listed never took effect.
  record Certificate(Value key, List<Operation> order, String procedure) {
    public Certificate {
      order = ListView.copyOf(order);
    }
  }

  /// The proof that a history is not allowed.
  ///
  /// @param key the partition
  /// @param reason a one-sentence description of the violation
  /// @param culprit the first operation whose return proves the violation; a long history may have
  ///   an earlier contradiction
  /// @param minimal operations of this partition that contradict each other on their own; for a
  ///   long history, possibly only those that `reason` mentions
  /// @param attempts the longest partial linearizations up to the culprit's return
  /// @param procedure the procedure that found it
  record Counterexample(
      Value key,
      String reason,
      Operation culprit,
      List<Contribution> minimal,
      List<Attempt> attempts,
      String procedure) {
    public Counterexample {
      minimal = List.copyOf(minimal);
      attempts = List.copyOf(attempts);
    }
  }

  /// An operation in a minimal counterexample.
  ///
  /// @param required whether it matters that the operation took effect by its return. If not, it is
  ///   shown because its effect does not resolve the contradiction at any time after its call.
  /// @param evidence the proof that an operation of unknown outcome took effect, or empty
  record Contribution(Operation operation, boolean required, String evidence) {
    public Contribution(Operation operation, boolean required) {
      this(operation, required, "");
    }
  }

  /// A partial linearization that cannot be continued.
  ///
  /// @param order the operations in the order tried
  /// @param states the initial state, followed by the state after each operation
  /// @param stuck the operation that had to come next, but is not possible
  record Attempt(List<Operation> order, List<String> states, Operation stuck) {
    public Attempt {
      order = List.copyOf(order);
      states = List.copyOf(states);
    }
  }

  /// The cost of a check.
  ///
  /// @param operations the number of operations checked
  /// @param partitions the number of independent partitions
  /// @param configurations the number of configurations that the searches visited
  /// @param nanos the wall-clock time
  record Effort(long operations, int partitions, long configurations, long nanos) {
    public Effort plus(Effort other) {
      return new Effort(
          operations + other.operations,
          partitions + other.partitions,
          configurations + other.configurations,
          nanos + other.nanos);
    }
  }
}
