package dev.labrys.checker;

import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.List;

/// The result of a checker. Only a proof is [Valid]; only a counterexample is [Invalid].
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

  /// A limit was reached before either could be proved.
  ///
  /// @param reason the limit, in words
  /// @param key the first partition in which it was reached
  /// @param established the least number of operations of that partition that could be linearized
  /// @param operations the number of operations of that partition
  record Undecided(String reason, Value key, int established, int operations, Effort effort)
      implements Verdict {}

  /// An order in which the operations of one partition may have taken effect one at a time.
  /// Operations of unknown outcome that are not listed never took effect.
  record Certificate(Value key, List<Operation> order, String procedure) {
    public Certificate {
      order = List.copyOf(order);
    }
  }

  /// The proof that a history is not allowed.
  ///
  /// @param key the partition
  /// @param reason the contradiction in one sentence
  /// @param culprit the first operation whose return made it certain; a long history may have an
  ///   earlier contradiction
  /// @param minimal operations of this partition that contradict each other by themselves; of a
  ///   long history perhaps only those that `reason` speaks of
  /// @param attempts the longest ways to order the operations up to the culprit's return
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

    /// Returns the same proof with the contradiction in other words.
    public Counterexample withReason(String words) {
      return new Counterexample(key, words, culprit, minimal, attempts, procedure);
    }
  }

  /// An operation of a minimal contradiction.
  ///
  /// @param required whether it matters that the operation took effect by its return. If not, it is
  ///   shown because its effect does not resolve the contradiction at any time after its call.
  /// @param evidence the proof that an operation of unknown outcome took effect; else empty
  record Contribution(Operation operation, boolean required, String evidence) {
    public Contribution(Operation operation, boolean required) {
      this(operation, required, "");
    }
  }

  /// A partial linearization that can't be continued.
  ///
  /// @param order the operations in the order tried
  /// @param states the state before the first and after each of them: one more than `order`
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
  record Effort(long operations, int partitions, long configurations, long nanos) {}
}
