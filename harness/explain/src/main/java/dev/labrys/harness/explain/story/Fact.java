package dev.labrys.harness.explain.story;

import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.Tactic;
import dev.labrys.history.Operation;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.sdk.node.Summary;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Something that the record shows, as a step or a note of a story. Times are those of the history.
sealed interface Fact {
  /// A node has handled an input.
  ///
  /// @param remarks what else is known about this moment
  record Step(Moment moment, List<Action> actions, List<Fact> remarks) implements Fact {}

  /// The process of a node has ended.
  ///
  /// @param moment null if only the harness has observed it
  /// @param others the nodes that the same fault has stopped
  /// @param unsyncedNanos the age of its first write that no sync has covered
  /// @param fileOperation the one that has triggered the crash
  record Stop(
      String node,
      @Nullable Moment moment,
      Cause cause,
      List<String> others,
      OptionalLong unsyncedNanos,
      Optional<String> fileOperation)
      implements Fact {
    enum Cause {
      PANIC,
      KILL,
      POWER_LOSS,
      FAILING_WRITES,
      /// Several faults could have stopped it.
      AMBIGUOUS,
      /// Only its next start shows that it has stopped.
      UNOBSERVED
    }
  }

  /// A fault has begun or ended.
  ///
  /// @param endNanos the end of a fault that begins, if the story covers that time
  record FaultChange(
      RecordedFault recorded,
      Fault fault,
      boolean isHealing,
      long nanos,
      Effect effect,
      OptionalLong endNanos)
      implements Fact {
    enum Effect {
      USUAL,
      /// An overlapping fault overrides the effect of this change.
      MASKED,
      /// Its nodes may have been affected at quite different times.
      STAGGERED,
      /// It found nothing to damage.
      NONE,
      /// It is the absence of a node that has never been a member.
      JOINING
    }
  }

  /// A client's operation.
  ///
  /// @param clause what a check says about it, which replaces its arguments and outcome
  record Call(Operation operation, boolean isWrite, boolean isPending, Optional<String> clause)
      implements Fact {}

  /// A moment stands for all of `alike`.
  record Repetition(List<Moment> alike, boolean isUnchanging) implements Fact {}

  /// A node has panicked at the end of its step.
  record Panic() implements Fact {}

  /// Polling has shown that a node has exited without being asked to.
  record Exit(String node) implements Fact {}

  /// Polling has shown a leader.
  record Leader(String node, long term) implements Fact {}

  /// A server has restarted without some changes to its files.
  record Loss(int node, String changes) implements Fact {}

  /// A check has proven the violation at no particular step.
  record Proven(Violation violation) implements Fact {}

  /// A node has logged a line, and the nodes have logged `count` lines like it since a time.
  record Logged(String node, String line, int count, long fromNanos) implements Fact {}

  /// Faults that began before the violation, but are not among the steps.
  record OtherFaults(List<FaultChange> closest) implements Fact {}

  /// An adversary was enabled.
  record Adversary(long fromNanos, long toNanos, List<Tactic.Kind> tactics) implements Fact {}

  /// These nodes are not initial voters.
  record NewNodes(Set<String> nodes) implements Fact {}

  record ChangedSettings(List<String> assignments) implements Fact {}

  /// The most frequent results of the operations since a time.
  record Results(long fromNanos, List<Map.Entry<Reply, Long>> counts, long others) implements Fact {
    record Reply(String function, boolean isOk, String error) {}
  }

  /// No write has succeeded between this time and the violation.
  record LastWrite(long nanos) implements Fact {}

  /// The messages that are missing since a time.
  record Silence(long fromNanos, List<StuckCycle.Gap> gaps) implements Fact {}

  /// The estimated commit indexes are wrong.
  record BadCommitEstimate(long nanos, int node, long commit, long applied) implements Fact {}

  /// The estimated logs contradict a message.
  record BadLogEstimate(long nanos, int node, Summary message) implements Fact {}

  /// A limit of what the story shows.
  enum Caveat implements Fact {
    NO_COMMON_CLOCK,
    ESTIMATED,
    NOTHING_LOST,
    POSIX_LOSSES,
    EXT4_LOSSES
  }
}
