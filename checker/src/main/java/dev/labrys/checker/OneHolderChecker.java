package dev.labrys.checker;

import dev.labrys.history.History;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Checks that a lock or leader role never has two holders at once, and that each new holder gets a
/// larger token or term.
///
/// Supports `acquire owner → token` and `release owner`, like the `fenced-mutex` model. Only
/// definite violations are reported: an owner is considered to hold the lock from the return of an
/// acquire until the call of its next release, unless an earlier release may still take effect.
/// This is weaker than linearizability and needs no search.
public final class OneHolderChecker implements Checker {
  private static final String NAME = "one-holder";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Verdict check(History history) {
    long start = System.nanoTime();
    Map<Value, Lock> locks = new LinkedHashMap<>();
    for (Operation operation : history.operations()) {
      if (operation.mayHaveHappened()) {
        locks.computeIfAbsent(operation.key(), key -> new Lock()).add(operation);
      }
    }
    List<Verdict.Certificate> certificates = new ArrayList<>();
    Verdict.Counterexample violation = null;
    for (Map.Entry<Value, Lock> lock : locks.entrySet()) {
      Optional<Verdict.Counterexample> found = lock.getValue().violation();
      if (found.isPresent() && violation == null) {
        violation = found.get();
      }
      certificates.add(new Verdict.Certificate(lock.getKey(), lock.getValue().inOrder(), NAME));
    }
    long nanos = System.nanoTime() - start;
    Verdict.Effort effort = new Verdict.Effort(history.size(), locks.size(), 0, nanos);
    return violation == null
        ? new Verdict.Valid(certificates, effort)
        : new Verdict.Invalid(violation, effort);
  }

  private static long token(Operation acquisition) {
    if (acquisition.output() instanceof Value.Int(long token)) {
      return token;
    }
    throw new IllegalArgumentException(
        "operation %d returned the token %s, which is not an integer"
            .formatted(acquisition.index(), acquisition.output()));
  }

  /// The period in which an acquisition definitely held the lock, or empty if `until` is not later
  /// than `from`.
  private record Hold(Operation acquisition, int from, int until) {}

  /// The operations on one lock.
  private static final class Lock {
    private final List<Operation> acquisitions = new ArrayList<>();
    private final Map<Value, Releases> releases = new LinkedHashMap<>();

    void add(Operation operation) {
      switch (operation.function()) {
        case "acquire" -> {
          if (operation.isOk()) {
            acquisitions.add(operation);
          }
        }
        case "release" ->
            releases.computeIfAbsent(operation.input(), owner -> new Releases()).add(operation);
        default ->
            throw new IllegalArgumentException(
                "operation %d calls %s, which is neither acquire nor release"
                    .formatted(operation.index(), operation.function()));
      }
    }

    List<Operation> inOrder() {
      return acquisitions.stream()
          .sorted(Comparator.comparingLong(OneHolderChecker::token))
          .toList();
    }

    Optional<Verdict.Counterexample> violation() {
      List<Hold> holds = new ArrayList<>();
      for (Operation acquisition : acquisitions) {
        Releases ownerReleases = releases.get(acquisition.input());
        holds.add(
            ownerReleases == null
                ? new Hold(acquisition, acquisition.returnPosition(), Operation.NEVER)
                : ownerReleases.hold(acquisition));
      }
      return findOverlap(holds).or(() -> findTokenRegression());
    }

    /// Finds an acquisition that succeeded while another one definitely held the lock.
    private static Optional<Verdict.Counterexample> findOverlap(List<Hold> holds) {
      TreeMap<Integer, Hold> definiteHolds = new TreeMap<>();
      Hold longest = null;
      List<Hold> byStart = holds.stream().sorted(Comparator.comparingInt(Hold::from)).toList();
      for (Hold hold : byStart) {
        if (hold.until() <= hold.from()) {
          continue;
        }
        if (longest != null && longest.until() > hold.from()) {
          return Optional.of(overlap(longest.acquisition(), hold.acquisition()));
        }
        longest = hold;
        definiteHolds.put(hold.from(), hold);
      }
      for (Hold hold : byStart) {
        Operation acquisition = hold.acquisition();
        Map.Entry<Integer, Hold> other = definiteHolds.lowerEntry(acquisition.callPosition());
        if (other != null && other.getValue().until() > acquisition.returnPosition()) {
          return Optional.of(overlap(other.getValue().acquisition(), acquisition));
        }
      }
      return Optional.empty();
    }

    private Optional<Verdict.Counterexample> findTokenRegression() {
      return Regression.find(acquisitions, OneHolderChecker::token, /* isStrict= */ true)
          .map(found -> staleToken(found.earlier(), found.later()));
    }
  }

  private static Verdict.Counterexample staleToken(Operation first, Operation second) {
    String reason =
        "%s received token %d after %s had received token %d"
            .formatted(second.input(), token(second), first.input(), token(first));
    return counterexample(first, second, reason);
  }

  private static Verdict.Counterexample overlap(Operation first, Operation second) {
    String reason =
        "%s acquired the lock while %s held it".formatted(second.input(), first.input());
    return counterexample(first, second, reason);
  }

  private static Verdict.Counterexample counterexample(
      Operation first, Operation second, String reason) {
    return new Verdict.Counterexample(
        second.key(),
        reason,
        second,
        List.of(new Verdict.Contribution(first, true), new Verdict.Contribution(second, true)),
        List.of(),
        NAME);
  }

  /// The releases of one owner that may have taken effect.
  private static final class Releases {

    /// For each call, the latest time at which any release called so far may take effect.
    private final TreeMap<Integer, Integer> latest = new TreeMap<>();

    /// Adds a release; they must be added in call order.
    void add(Operation release) {
      int end =
          release.outcome() instanceof Outcome.Unknown ? Operation.NEVER : release.returnPosition();
      int previous = latest.isEmpty() ? -1 : latest.lastEntry().getValue();
      latest.put(release.callPosition(), Math.max(previous, end));
    }

    Hold hold(Operation acquisition) {
      int from = acquisition.returnPosition();
      Map.Entry<Integer, Integer> earlier = latest.lowerEntry(from);
      if (earlier != null && earlier.getValue() > acquisition.callPosition()) {
        return new Hold(acquisition, from, from);
      }
      Integer until = latest.higherKey(from);
      return new Hold(acquisition, from, until == null ? Operation.NEVER : until);
    }
  }
}
