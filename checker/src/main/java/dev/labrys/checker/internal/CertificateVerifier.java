package dev.labrys.checker.internal;

import dev.labrys.checker.model.Call;
import dev.labrys.checker.model.Model;
import dev.labrys.history.Operation;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Verifies a linearization by replaying it against the model.
///
/// The searches and the specialized algorithms are fast because they prune, and a mistake in a
/// pruning rule could accept an invalid history. Each of them must therefore produce the order that
/// it found, and a valid verdict is issued only after this class has verified that order. The
/// verifier makes one pass, and does not depend on the algorithm. It checks three conditions:
///
/// - Each required operation of the [Partition] occurs once, and each optional one at most once.
/// - The order respects real time: no operation returned before an earlier one in the order was
///   called. Comparing each return with the latest call so far is enough to check this.
/// - The [Model] allows each result. A model may be nondeterministic, so the replay tracks the set
///   of possible states, which must never become empty. [UnknownDequeueResolver] keeps that set
///   small for unordered queues.
///
/// For example, a client writes 1 to a register, then writes 2, and then reads 1. The order `write
/// 1, write 2, read 1` is rejected by the model. The order `write 2, write 1, read 1` satisfies the
/// model, but violates real time. The order `write 1, read 1` omits a required operation.
///
/// A rejected order says nothing about the history, which may have another linearization. [#verify]
/// therefore treats it as a bug in the checker, and throws.
public final class CertificateVerifier {
  private CertificateVerifier() {}

  /// Checks that `order` is a linearization of `partition`, and throws if it is not.
  public static <S> void verify(Model<S> model, Partition partition, int[] order) {
    String error = findError(model, partition, order);
    if (error != null) {
      throw new IllegalStateException(error);
    }
  }

  /// Returns the reason why `order` is not a linearization of `partition`, or null if it is one.
  public static <S> @Nullable String findError(Model<S> model, Partition partition, int[] order) {
    boolean[] isLinearized = new boolean[partition.size()];
    Set<S> states = Set.of(model.initial());
    int latestCall = -1;
    Map<Integer, Call> resolvedCalls =
        UnknownDequeueResolver.answer(model.shape(), partition, order);
    for (int index : order) {
      if (isLinearized[index]) {
        return error(partition, index, "takes effect twice");
      }
      isLinearized[index] = true;
      // An operation must not have returned before one that is earlier in the order was
      // called.
      if (partition.returnAt(index) < latestCall) {
        return error(partition, index, "returned before an operation ordered earlier was called");
      }
      latestCall = Math.max(latestCall, partition.callAt(index));
      states = nextStates(model, states, resolvedCalls.getOrDefault(index, partition.call(index)));
      if (states.isEmpty()) {
        return error(partition, index, "cannot return this result in any possible state");
      }
    }
    for (int index = 0; index < partition.size(); index++) {
      if (partition.isRequired(index) && !isLinearized[index]) {
        return error(partition, index, "returned but never takes effect");
      }
    }
    return null;
  }

  private static <S> Set<S> nextStates(Model<S> model, Set<S> states, Call call) {
    if (states.size() == 1) {
      List<S> next = model.step(states.iterator().next(), call);
      return next.size() == 1 ? Set.of(next.get(0)) : new HashSet<>(next);
    }
    Set<S> next = new HashSet<>();
    for (S state : states) {
      next.addAll(model.step(state, call));
    }
    return next;
  }

  private static String error(Partition partition, int index, String problem) {
    Operation operation = partition.operation(index);
    return "invalid linearization: %s by process %d (operation %d) %s"
        .formatted(partition.call(index), operation.process(), operation.index(), problem);
  }
}
