package dev.labrys.checker;

import dev.labrys.checker.Verdict.Attempt;
import dev.labrys.checker.Verdict.Contribution;
import dev.labrys.checker.Verdict.Counterexample;
import dev.labrys.checker.evidence.HistoryEvidence;
import dev.labrys.checker.internal.Decision;
import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.internal.SearchAnswer;
import dev.labrys.checker.internal.SearchLimits;
import dev.labrys.checker.model.Call;
import dev.labrys.checker.wgl.DeadEnds;
import dev.labrys.checker.wgl.ModelTransitions;
import dev.labrys.checker.wgl.SearchGuide;
import dev.labrys.checker.wgl.SearchSpace;
import dev.labrys.checker.wgl.Transitions;
import dev.labrys.checker.wgl.WglSearch;
import dev.labrys.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Builds the counterexample for a partition that is not linearizable: the first operation that
/// cannot be linearized, a small set of conflicting operations, and the longest partial
/// linearizations.
///
/// This runs only after a contradiction is found, so it adds no cost to valid histories. If it
/// times out, the explanation is less precise but still correct.
///
/// @param <S> the state of the model
final class Explainer<S> {
  private static final long ATTEMPT_STEPS = 200_000;
  private static final long ATTEMPT_BATCH = 1_000;
  private static final int NONE = -1;

  /// Above this partition size, a specialized algorithm's own proof is reported instead of a
  /// minimized counterexample, which would include every operation that a read of a set or sum
  /// observed.
  private static final int MAX_RELAXED = 200;

  /// Above this partition size, minimization starts from the operations that the procedure reported
  /// instead of bisecting the history.
  static final int MAX_BISECTED = 1_000;

  /// Above this prefix size, attempts are computed from the minimized counterexample only.
  private static final int MAX_ATTEMPT = 20_000;

  private final PartitionChecker<S> checker;
  private final SearchLimits limits;

  Explainer(PartitionChecker<S> checker, SearchLimits limits) {
    this.checker = checker;
    this.limits = limits.forExplanation();
  }

  /// Returns a counterexample for `partition`, or empty if the contradiction found by a search
  /// cannot be confirmed.
  Optional<Counterexample> explain(
      Partition partition, SearchAnswer.Contradiction contradiction, Decision decision) {
    if (contradiction.isProof() && partition.size() > MAX_RELAXED) {
      return Optional.of(fromProof(partition, contradiction, decision));
    }
    Minimizer<S> minimizer = new Minimizer<>(checker, limits);
    // Bisecting a long history would exceed the timeout. The operations that the procedure reported
    // already form a contradiction, though not necessarily the earliest.
    boolean isLong = partition.size() > MAX_BISECTED;
    Minimizer.@Nullable Minimal hinted =
        isLong ? minimizer.minimizeFromHint(partition, contradiction.operations()) : null;
    int culprit = hinted != null ? NONE : firstCulprit(partition, contradiction);
    Partition prefix =
        hinted != null
            ? hinted.partition()
            : partition.upTo(partition.returnAt(culprit), checker.model());
    Minimizer.Minimal found = hinted != null ? hinted : minimizer.minimize(prefix, hint(prefix));
    Partition minimal = found.partition();
    boolean isFromSearch = decision.configurations() > 0;
    if (isFromSearch && !checker.confirms(minimal, limits.forExplanation())) {
      return Optional.empty();
    }
    List<Attempt> attempts = attempts(prefix.size() <= MAX_ATTEMPT ? prefix : minimal);
    culprit = culpritOf(minimal, partition, culprit);
    return Optional.of(
        new Counterexample(
            partition.key(),
            reason(found, partition.call(culprit), attempts),
            partition.operation(culprit),
            contributions(minimal),
            attempts,
            decision.procedure()));
  }

  private Counterexample fromProof(
      Partition partition, SearchAnswer.Contradiction proof, Decision decision) {
    int[] indexes = proof.operations();
    return new Counterexample(
        partition.key(),
        proof.reason(),
        partition.operation(indexes[indexes.length - 1]),
        Arrays.stream(indexes)
            .mapToObj(partition::operation)
            .map(op -> new Contribution(op, true, checker.evidence(op)))
            .toList(),
        List.of(),
        decision.procedure());
  }

  private List<Contribution> contributions(Partition minimal) {
    HistoryEvidence derived = HistoryEvidence.of(minimal, checker.model().shape());
    List<Contribution> contributions = new ArrayList<>(minimal.size());
    for (int i = 0; i < minimal.size(); i++) {
      Operation operation = minimal.operation(i);
      String evidence = operation.isOk() ? "" : checker.evidence(operation);
      if (evidence.isEmpty() && derived != null && !operation.isOk()) {
        evidence = derived.justification(i);
      }
      contributions.add(new Contribution(operation, minimal.isRequired(i), evidence));
    }
    return contributions;
  }

  private int[] hint(Partition prefix) {
    return checker.decide(prefix, limits).answer() instanceof SearchAnswer.Contradiction found
        ? found.operations()
        : new int[0];
  }

  /// Returns the operation whose return completes the contradiction. A non-linearizable prefix
  /// stays non-linearizable as it grows, so binary search finds it.
  private int firstCulprit(Partition partition, SearchAnswer.Contradiction contradiction) {
    int[] byReturn = partition.byReturn();
    int high = byReturn.length - 1;
    int last = -1;
    for (int operation : contradiction.operations()) {
      if (partition.isRequired(operation)) {
        last = Math.max(last, partition.returnAt(operation));
      }
    }
    if (last >= 0) {
      while (partition.returnAt(byReturn[high]) > last) {
        high--;
      }
      // The hint may be too narrow, so fall back to the whole partition.
      high = isNonLinearizable(partition, byReturn[high]) ? high : byReturn.length - 1;
    }
    int low = 0;
    while (low < high && !limits.isReached()) {
      int middle = (low + high) >>> 1;
      if (isNonLinearizable(partition, byReturn[middle])) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return byReturn[high];
  }

  private boolean isNonLinearizable(Partition partition, int culprit) {
    Partition prefix = partition.upTo(partition.returnAt(culprit), checker.model());
    return checker.decide(prefix, limits).answer() instanceof SearchAnswer.Contradiction;
  }

  /// Returns `culprit` if `minimal` contains it, and otherwise the required operation of `minimal`
  /// that returns last. After a timeout, `culprit` may be unrelated to the contradiction.
  private static int culpritOf(Partition minimal, Partition partition, int culprit) {
    int last = -1;
    for (int i = 0; i < minimal.size(); i++) {
      if (culprit != NONE && minimal.operation(i).equals(partition.operation(culprit))) {
        return culprit;
      }
      if (minimal.isRequired(i) && (last < 0 || minimal.returnAt(i) > minimal.returnAt(last))) {
        last = i;
      }
    }
    for (int i = 0; last >= 0 && i < partition.size(); i++) {
      if (partition.operation(i).equals(minimal.operation(last))) {
        return i;
      }
    }
    return culprit;
  }

  private List<Attempt> attempts(Partition prefix) {
    if (prefix.size() > MAX_ATTEMPT) {
      return List.of();
    }
    SearchSpace space = new SearchSpace(prefix, checker.model());
    Transitions transitions = new ModelTransitions<>(checker.model(), space.classes);
    WglSearch search =
        new WglSearch(space, transitions, new SearchGuide(), limits.memoryBytes())
            .tracingDeadEnds();
    SearchAnswer answer = SearchAnswer.Undecided.INSTANCE;
    while (answer instanceof SearchAnswer.Undecided
        && search.configurations() < ATTEMPT_STEPS
        && !limits.isReached()) {
      answer = search.advance(ATTEMPT_BATCH);
    }
    List<Attempt> attempts = new ArrayList<>();
    for (DeadEnds.DeadEnd end : search.deadEnds().longest()) {
      attempts.add(attempt(prefix, space, transitions, end));
    }
    attempts.sort(Comparator.comparingInt(attempt -> attempt.order().size()));
    return attempts;
  }

  /// Converts a dead end to an [Attempt]. The search backtracks as soon as a later result becomes
  /// impossible, so the order is extended up to the operation that the model rejects.
  private static Attempt attempt(
      Partition prefix, SearchSpace space, Transitions transitions, DeadEnds.DeadEnd end) {
    List<Operation> order = new ArrayList<>();
    BitSet isLinearized = new BitSet();
    for (int operation : end.order()) {
      order.add(prefix.operation(operation));
      isLinearized.set(operation);
    }
    List<String> states = new ArrayList<>();
    for (int state : end.states()) {
      states.add(transitions.describe(state));
    }
    int stuck = end.stuck();
    int state = transitions.next(end.states()[end.states().length - 1], space.callClass[stuck]);
    while (state >= 0) {
      isLinearized.set(stuck);
      OptionalInt next =
          Arrays.stream(space.byReturn).filter(op -> !isLinearized.get(op)).findFirst();
      if (next.isEmpty()) {
        break;
      }
      order.add(prefix.operation(stuck));
      states.add(transitions.describe(state));
      stuck = next.getAsInt();
      state = transitions.next(state, space.callClass[stuck]);
    }
    return new Attempt(order, states, prefix.operation(stuck));
  }

  private String reason(Minimizer.Minimal minimal, Call culprit, List<Attempt> attempts) {
    if (minimal.failsFromAnyState()) {
      return "%s cannot be linearized, regardless of the value before these operations"
          .formatted(culprit);
    }
    Decision decision = checker.decide(minimal.partition(), limits);
    boolean isFromProcedure = decision.configurations() == 0;
    if (isFromProcedure && decision.answer() instanceof SearchAnswer.Contradiction found) {
      return found.reason();
    }
    Set<String> states = new LinkedHashSet<>();
    for (Attempt attempt : attempts) {
      if (Call.of(attempt.stuck()).equals(culprit)) {
        states.add(attempt.states().get(attempt.states().size() - 1));
      }
    }
    return states.isEmpty()
        ? "%s cannot be linearized: no order of the operations called before it returned is consistent with their results"
            .formatted(culprit)
        : "%s cannot be linearized: in the longest valid orders, the state before it is %s"
            .formatted(culprit, String.join(" or ", states));
  }
}
