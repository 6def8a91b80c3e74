package dev.labrys.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.model.Models;
import dev.labrys.history.History;
import dev.labrys.history.Seed;
import dev.labrys.synthetic.Adversary;
import dev.labrys.synthetic.CorruptedHistory;
import dev.labrys.synthetic.Corruption;
import dev.labrys.synthetic.ObjectKind;
import dev.labrys.synthetic.Recipe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks histories of hundreds of operations whose verdict is known by construction. Only a single
/// algorithm, or an intractable history, may run out of memory.
final class SyntheticHistoriesTest {
  private static final int OPERATIONS = 200;
  private static final Seed SEED = new Seed(1);
  private static final SearchBudget BUDGET = new SearchBudget(Duration.ofMinutes(5), 1 << 25, 1);
  private static final SearchBudget SMALL_BUDGET =
      new SearchBudget(Duration.ofMinutes(5), 1 << 22, 1);

  /// The families that have no efficient algorithm.
  private static final Set<Adversary> INTRACTABLE =
      EnumSet.of(
          Adversary.SUBSET_SUM,
          Adversary.SUBSET_SUM_ODD,
          Adversary.EULER_TURNED,
          Adversary.EULER_TRANSACTIONS_TURNED);

  /// The properties that make a history hard to check.
  private enum Difficulty {
    NONE(recipe -> recipe),
    KEYS(recipe -> recipe.withKeys(7).withKeySkew(1)),
    CLIENTS(recipe -> recipe.withClients(25)),
    VALUES_USED_AGAIN(recipe -> recipe.withDistinctValues(4)),
    FAILURES(recipe -> recipe.withFailFraction(0.2)),
    CRASHES(recipe -> recipe.withCrashFraction(0.02)),
    ALL(recipe ->
        recipe
            .withKeys(4)
            .withClients(8)
            .withDistinctValues(6)
            .withFailFraction(0.1)
            .withCrashFraction(0.02));

    // The operator is stateless.
    @SuppressWarnings("ImmutableEnumChecker")
    private final UnaryOperator<Recipe> change;

    Difficulty(UnaryOperator<Recipe> change) {
      this.change = change;
    }

    Recipe recipe(ObjectKind kind) {
      return change.apply(Recipe.of(kind).withOperations(OPERATIONS)).withSeed(SEED);
    }

    /// A FIFO queue with repeated values needs a search through the orders of its elements.
    boolean isIntractableFor(ObjectKind kind) {
      return kind == ObjectKind.QUEUE && recipe(kind).distinctValues() != Recipe.UNIQUE;
    }
  }

  static Stream<Adversary> tractable() {
    return Stream.of(Adversary.values()).filter(adversary -> !INTRACTABLE.contains(adversary));
  }

  static Stream<Arguments> corruptions() {
    List<Arguments> pairs = new ArrayList<>();
    for (ObjectKind kind : ObjectKind.values()) {
      Corruption.of(kind).forEach(corruption -> pairs.add(Arguments.of(kind, corruption)));
    }
    return pairs.stream();
  }

  @ParameterizedTest
  @EnumSource(ObjectKind.class)
  void correctHistoriesAreValid(ObjectKind kind) {
    for (Difficulty difficulty : Difficulty.values()) {
      History history = difficulty.recipe(kind).make().history();

      Verdict verdict = checker(kind).check(history);

      Status status = Verdicts.status(verdict);
      assertThat(status)
          .as("%s", difficulty)
          .isIn(allowed(Status.VALID, difficulty.isIntractableFor(kind)));
      assertThat(searchAlone(kind, history)).as("%s", difficulty).isNotEqualTo(Status.INVALID);
    }
  }

  @ParameterizedTest
  @MethodSource("corruptions")
  void corruptedHistoriesAreInvalid(ObjectKind kind, Corruption corruption) {
    int corrupted = 0;
    for (Difficulty difficulty : Difficulty.values()) {
      History valid = difficulty.recipe(kind).make().history();
      Optional<CorruptedHistory> invalid = corruption.find(kind, valid, SEED);
      if (invalid.isPresent()) {
        corrupted++;
        History history = invalid.get().history();
        assertThat(checker(kind).decide(history))
            .as("%s: %s", difficulty, invalid.get().change())
            .isIn(allowed(Status.INVALID, difficulty.isIntractableFor(kind)));
      }
    }
    assertThat(corrupted).isGreaterThanOrEqualTo(Difficulty.values().length / 2);
  }

  @ParameterizedTest
  @EnumSource(Adversary.class)
  void smallHardHistoriesAreDecided(Adversary adversary) {
    for (int size = Adversary.MIN_SIZE; size <= 10; size++) {
      History history = adversary.make(size, new Seed(size));
      for (Algorithm algorithm : Algorithm.values()) {
        boolean maybeUndecided =
            algorithm == Algorithm.SPECIALIZED || (size > 4 && algorithm != Algorithm.AUTO);
        assertThat(hardStatus(adversary, history, algorithm))
            .as("size %d, %s", size, algorithm)
            .isIn(allowed(expected(adversary), maybeUndecided));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Adversary.class)
  @Tag("night-random")
  void largeHardHistoriesAreDecidedUnlessIntractable(Adversary adversary) {
    for (int size : new int[] {30, 70}) {
      History history = adversary.make(size, new Seed(size));
      for (Algorithm algorithm : Algorithm.values()) {
        assertThat(hardStatus(adversary, history, algorithm))
            .as("size %d, %s", size, algorithm)
            .isIn(
                allowed(
                    expected(adversary),
                    algorithm != Algorithm.AUTO || INTRACTABLE.contains(adversary)));
      }
    }
  }

  /// Families with an efficient algorithm must be decided at any size.
  @ParameterizedTest
  @MethodSource("tractable")
  void historiesHardOnlyForNaiveSearchesAreDecided(Adversary adversary) {
    History history = adversary.make(200, new Seed(3));

    assertThat(hardStatus(adversary, history, Algorithm.AUTO)).isEqualTo(expected(adversary));
  }

  private static Status expected(Adversary adversary) {
    return adversary.isLinearizable() ? Status.VALID : Status.INVALID;
  }

  private static Set<Status> allowed(Status right, boolean maybeUndecided) {
    return maybeUndecided ? EnumSet.of(right, Status.UNKNOWN) : EnumSet.of(right);
  }

  private static Status hardStatus(Adversary adversary, History history, Algorithm algorithm) {
    return checker(adversary.kind()).within(SMALL_BUDGET).using(algorithm).decide(history);
  }

  private static Status searchAlone(ObjectKind kind, History history) {
    return checker(kind).within(SMALL_BUDGET).using(Algorithm.GENERIC).decide(history);
  }

  private static LinearizabilityChecker checker(ObjectKind kind) {
    return LinearizabilityChecker.of(Models.named(kind.model())).within(BUDGET);
  }
}
