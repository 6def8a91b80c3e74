package dev.labrys.checker.special;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Property;
import dev.labrys.checker.internal.Intervals;
import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.internal.SearchAnswer;
import dev.labrys.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PrecedenceGraphTest {
  private static SearchAnswer solve(PrecedenceGraph precedence, Partition partition) {
    boolean[] all = new boolean[partition.size()];
    Arrays.fill(all, true);
    return precedence.solve(all);
  }

  @Test
  void respectsConstraints() {
    Partition partition = Intervals.writes(0, 10, 1, 9, 2, 8);
    PrecedenceGraph precedence = new PrecedenceGraph(partition, 0);
    precedence.addEdge(2, 1);
    precedence.addEdge(1, 0);

    assertThat(solve(precedence, partition))
        .isInstanceOfSatisfying(
            SearchAnswer.Linearizable.class,
            found -> assertThat(found.order()).containsExactly(2, 1, 0));
  }

  @Test
  void findsACycle() {
    Partition partition = Intervals.writes(0, 10, 1, 9, 2, 8, 3, 7);
    PrecedenceGraph precedence = new PrecedenceGraph(partition, 1);
    precedence.addEdge(0, 1);
    precedence.addEdge(1, 4);
    precedence.addEdge(4, 2);
    precedence.addEdge(2, 1);
    precedence.addEdge(2, 3);

    assertThat(solve(precedence, partition))
        .isInstanceOfSatisfying(
            SearchAnswer.Contradiction.class,
            found -> assertThat(found.operations()).containsExactlyInAnyOrder(1, 2));
  }

  @Test
  void findsAnOperationThatReturnedTooEarly() {
    Partition partition = Intervals.writes(0, 1, 2, 9, 3, 8);
    PrecedenceGraph precedence = new PrecedenceGraph(partition, 1);
    precedence.addEdge(1, 3);
    precedence.addEdge(3, 0);

    assertThat(solve(precedence, partition))
        .isInstanceOfSatisfying(
            SearchAnswer.Contradiction.class,
            found -> {
              assertThat(found.operations()).containsExactly(0, 1);
              assertThat(found.reason()).contains("require the reverse order");
            });
  }

  @Test
  void timesPropagateThroughIntermediateNodes() {
    Partition partition = Intervals.writes(0, 5, 1, 9, 6, 8);
    PrecedenceGraph precedence = new PrecedenceGraph(partition, 0);
    precedence.addEdge(2, 1);
    precedence.addEdge(1, 0);

    assertThat(solve(precedence, partition))
        .isInstanceOfSatisfying(
            SearchAnswer.Contradiction.class,
            found -> assertThat(found.operations()).containsExactly(0, 2));
  }

  @Test
  void omitsExcludedOperations() {
    Partition partition = Intervals.writes(0, Operation.NEVER, 1, 9);

    SearchAnswer answer = new PrecedenceGraph(partition, 0).solve(new boolean[] {false, true});

    assertThat(answer)
        .isInstanceOfSatisfying(
            SearchAnswer.Linearizable.class, found -> assertThat(found.order()).containsExactly(1));
  }

  /// Compares the result with an exhaustive search on small inputs.
  @Test
  void findsOrderExactlyIfOneExists() {
    Property.forAll(
        1500,
        (random, run) -> {
          Partition partition = Intervals.random(random, 1 + random.nextInt(5));
          PrecedenceGraph precedence = new PrecedenceGraph(partition, 0);
          boolean[][] precedes = new boolean[partition.size()][partition.size()];
          for (int i = random.nextInt(6); i > 0; i--) {
            int earlier = random.nextInt(partition.size());
            int later = random.nextInt(partition.size());
            if (earlier != later) {
              precedence.addEdge(earlier, later);
              precedes[earlier][later] = true;
            }
          }

          boolean isPossible = canContinue(partition, precedes, new ArrayList<>());
          SearchAnswer answer = solve(precedence, partition);
          if (answer instanceof SearchAnswer.Linearizable found) {
            assertThat(isPossible).isTrue();
            assertThat(isAllowed(partition, precedes, found.order())).isTrue();
          } else {
            assertThat(isPossible).isFalse();
          }
        });
  }

  private static boolean canContinue(
      Partition partition, boolean[][] precedes, List<Integer> order) {
    if (order.size() == partition.size()) {
      return isAllowed(partition, precedes, order.stream().mapToInt(each -> each).toArray());
    }
    for (int next = 0; next < partition.size(); next++) {
      if (!order.contains(next)) {
        order.add(next);
        boolean isPossible = canContinue(partition, precedes, order);
        order.removeLast();
        if (isPossible) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isAllowed(Partition partition, boolean[][] precedes, int[] order) {
    if (order.length != partition.size()) {
      return false;
    }
    for (int i = 0; i < order.length; i++) {
      for (int j = i + 1; j < order.length; j++) {
        if (precedes[order[j]][order[i]]
            || partition.returnAt(order[j]) < partition.callAt(order[i])) {
          return false;
        }
      }
    }
    return true;
  }
}
