package dev.labrys.checker.wgl;

import dev.labrys.checker.internal.RegisterValueNumbering;
import dev.labrys.checker.model.Shape;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Prunes the search of a multi-register transaction history.
///
/// A *fact* is a register with a value. Two rules prune most choices:
///
/// - A fact that must still be observed must not be overwritten, unless it can be established again
///   in time.
/// - An operation that is not the front has to wait until the front depends on it. In any
///   linearization, the front can be moved forward together with the operations it depends on,
///   directly or through others; all of them are open now. So each of them has a *dependent* among
///   the open operations: one that observes what it writes, or that writes what it accesses. An
///   optional write of a single register must even be observed, or it can be dropped.
final class RegisterSearchGuide extends SearchGuide {
  private static final int NONE = RegisterValueNumbering.NONE;
  private static final int ANY = RegisterValueNumbering.ANY;

  private final SearchSpace space;
  private final RegisterValueNumbering facts;
  private final int[][] observed;
  private final int[][] established;
  private final int[] registerOf;

  // For each fact.
  private final int[] requiredObservers;

  /// The operations that can establish each fact, in call order; the number of those called before
  /// the front returns, and the number of those that are not linearized yet.
  private final int[][] providers;

  private final int[] openedProviders;
  private final int[] providersLeft;

  // For each register.
  private final int[] currentFacts;

  /// The number of registers that do not hold nil.
  private int nonNilCount;

  /// The reads of all registers, in call order, and the number of those not linearized.
  private final int[] fullReads;

  private int fullReadsLeft;

  /// For each register, the open operations that write it.
  private final int[] openWriters;

  /// The required operations that are not linearized. Those below `opened` are open.
  private final UnlinearizedOperations waiting;

  private final boolean[] isLinearized;
  private int opened;

  /// A stack of the facts that the linearized operations have overwritten.
  private int[] overwritten = new int[64];

  private int overwrittenCount;

  private RegisterSearchGuide(SearchSpace space, RegisterValueNumbering facts) {
    this.space = space;
    this.facts = facts;
    observed = facts.observed;
    established = facts.established;
    registerOf = facts.registerOf;
    currentFacts = facts.initial.clone();
    requiredObservers = new int[facts.size()];
    providersLeft = new int[facts.size()];
    openedProviders = new int[facts.size()];
    providers = facts.providers(space.callClass);
    isLinearized = new boolean[space.size];
    openWriters = new int[currentFacts.length];
    waiting = new UnlinearizedOperations(space);
    for (int operation = 0; operation < space.size; operation++) {
      count(operation, 1);
    }
    fullReads =
        IntStream.range(0, space.size)
            .filter(operation -> facts.accesses[space.callClass[operation]].isFullRead())
            .toArray();
  }

  /// Returns the guide for the operations of a shape, or null if some call does not fit.
  static @Nullable RegisterSearchGuide of(Shape.Registers shape, SearchSpace space) {
    RegisterValueNumbering facts = RegisterValueNumbering.of(shape, space.classes);
    return facts == null ? null : new RegisterSearchGuide(space, facts);
  }

  private void count(int operation, int change) {
    int callClass = space.callClass[operation];
    if (space.isRequired(operation)) {
      for (int fact : observed[callClass]) {
        requiredObservers[fact] += change;
      }
    }
    for (int fact : established[callClass]) {
      providersLeft[fact] += change;
    }
    fullReadsLeft += facts.accesses[callClass].isFullRead() ? change : 0;
  }

  @Override
  void opened(int operation) {
    opened++;
    for (int fact : established[space.callClass[operation]]) {
      openedProviders[fact]++;
      openWriters[registerOf[fact]]++;
    }
  }

  @Override
  void closed(int operation) {
    opened--;
    for (int fact : established[space.callClass[operation]]) {
      openedProviders[fact]--;
      openWriters[registerOf[fact]]--;
    }
  }

  @Override
  void linearized(int operation) {
    isLinearized[operation] = true;
    if (space.isRequired(operation)) {
      waiting.take(operation);
    }
    count(operation, -1);
    for (int fact : established[space.callClass[operation]]) {
      if (overwrittenCount == overwritten.length) {
        overwritten = Arrays.copyOf(overwritten, 2 * overwrittenCount);
      }
      overwritten[overwrittenCount++] = currentFacts[registerOf[fact]];
      openWriters[registerOf[fact]]--;
      setFact(fact);
    }
  }

  @Override
  void restored(int operation) {
    for (int i = established[space.callClass[operation]].length; i > 0; i--) {
      int fact = overwritten[--overwrittenCount];
      openWriters[registerOf[fact]]++;
      setFact(fact);
    }
    count(operation, 1);
    if (space.isRequired(operation)) {
      waiting.restore(operation);
    }
    isLinearized[operation] = false;
  }

  private void setFact(int fact) {
    int register = registerOf[fact];
    nonNilCount += (isNil(currentFacts[register]) ? 1 : 0) - (isNil(fact) ? 1 : 0);
    currentFacts[register] = fact;
  }

  private boolean isNil(int fact) {
    return facts.initial[registerOf[fact]] == fact;
  }

  @Override
  boolean isPossible(int operation) {
    int callClass = space.callClass[operation];
    for (int fact : observed[callClass]) {
      if (currentFacts[registerOf[fact]] != fact) {
        return false;
      }
    }
    return !facts.accesses[callClass].isFullRead()
        || nonNilCount == facts.accesses[callClass].observed().size();
  }

  @Override
  boolean isUseful(int operation, boolean isFront) {
    if (!isPossible(operation)) {
      return false;
    }
    boolean canDrop =
        !space.isRequired(operation) && established[space.callClass[operation]].length == 1;
    boolean hasDependent = isFront || (!canDrop && mayBeOverwritten(operation));
    for (int i = waiting.next[waiting.end]; i < opened; i = waiting.next[i]) {
      if (i != operation) {
        if (invalidatesRead(i, operation) || mustWaitFor(i, operation)) {
          return false;
        }
        hasDependent = hasDependent || readsFrom(i, operation);
      }
    }
    return hasDependent && !losesFact(operation);
  }

  /// Returns whether another open operation writes a register that `operation` accesses.
  private boolean mayBeOverwritten(int operation) {
    int callClass = space.callClass[operation];
    for (int fact : established[callClass]) {
      if (openWriters[registerOf[fact]] > 1) {
        return true;
      }
    }
    for (int fact : observed[callClass]) {
      if (openWriters[registerOf[fact]] > 0) {
        return true;
      }
    }
    return false;
  }

  private boolean readsFrom(int reader, int operation) {
    for (int fact : established[space.callClass[operation]]) {
      if (observed(reader, registerOf[fact]) == fact) {
        return true;
      }
    }
    return false;
  }

  /// Returns whether `operation` overwrites a fact that must be observed and that no operation can
  /// establish again.
  private boolean losesFact(int operation) {
    int callClass = space.callClass[operation];
    for (int fact : established[callClass]) {
      int previous = currentFacts[registerOf[fact]];
      if (previous != fact && providersLeft[previous] == 0) {
        int selfCount =
            space.isRequired(operation) && contains(observed[callClass], previous) ? 1 : 0;
        if (requiredObservers[previous] > selfCount) {
          return true;
        }
      }
    }
    return false;
  }

  /// Returns whether linearizing `operation` now makes the result of `reader` impossible.
  private boolean invalidatesRead(int reader, int operation) {
    for (int fact : established[space.callClass[operation]]) {
      int needed =
          currentFacts[registerOf[fact]] == fact ? fact : observed(reader, registerOf[fact]);
      if (needed != fact && needed != ANY && !mayHoldBefore(needed, reader, operation)) {
        return true;
      }
    }
    return false;
  }

  /// Returns whether `operation` must wait for the open operation `other`, which would otherwise
  /// overwrite a value that the next read of all registers observed.
  private boolean mustWaitFor(int other, int operation) {
    for (int fact : established[space.callClass[operation]]) {
      for (int written : established[space.callClass[other]]) {
        if (written != fact && registerOf[written] == registerOf[fact]) {
          int read = firstFullReadAfter(space.returnAt[other]);
          if (read != NONE
              && observed(read, registerOf[fact]) == fact
              && !mayHoldBefore(fact, read, operation)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private int firstFullReadAfter(int position) {
    int low = 0;
    int high = fullReads.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (space.callAt[fullReads[middle]] < position) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low == fullReads.length ? NONE : fullReads[low];
  }

  private int observed(int reader, int register) {
    return facts.observedIn(register, space.callClass[reader]);
  }

  /// Returns whether an operation other than `except` can still establish `fact` before `reader`
  /// returns.
  private boolean mayHoldBefore(int fact, int reader, int except) {
    if (fact == NONE) {
      return false;
    }
    int[] all = providers[fact];
    int next = openedProviders[fact];
    if (next < all.length && space.callAt[all[next]] < space.returnAt[reader]) {
      return true;
    }
    for (int i = next - 1, left = providersLeft[fact] - (all.length - next); left > 0; i--) {
      if (!isLinearized[all[i]]) {
        left--;
        if (all[i] != except && all[i] != reader) {
          return true;
        }
      }
    }
    return false;
  }

  /// Returns whether `operation` is unobservable if it takes effect now: either the old and new
  /// contents of its registers are never observed, or it never changes anything.
  @Override
  boolean isFree(int operation, int state) {
    int callClass = space.callClass[operation];
    if (!isPossible(operation)) {
      return false;
    }
    for (int fact : established[callClass]) {
      if (currentFacts[registerOf[fact]] == fact
          ? !isPermanent(fact)
          : !isUnobserved(fact, callClass)) {
        return false;
      }
    }
    return true;
  }

  /// Returns whether `fact`, which currently holds, will hold forever.
  private boolean isPermanent(int fact) {
    for (int other = facts.firstFact[registerOf[fact]];
        other != NONE;
        other = facts.nextFact[other]) {
      if (other != fact && providersLeft[other] > 0) {
        return false;
      }
    }
    return true;
  }

  private boolean isUnobserved(int fact, int callClass) {
    int previous = currentFacts[registerOf[fact]];
    int selfCount = contains(observed[callClass], previous) ? 1 : 0;
    return fullReadsLeft == 0
        && requiredObservers[fact] == 0
        && requiredObservers[previous] == selfCount;
  }

  private static boolean contains(int[] facts, int target) {
    for (int fact : facts) {
      if (fact == target) {
        return true;
      }
    }
    return false;
  }
}
