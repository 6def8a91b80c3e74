package dev.labrys.checker.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.checker.LevelChecker;
import dev.labrys.checker.LevelVerdict;
import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Status;
import dev.labrys.history.History;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Seed;
import dev.labrys.history.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// In a script, transactions run one after another, and are separated by slashes. `x+1` appends 1
/// to x, and `x=1,2` reads it. `!` marks a failure, `?` an unknown outcome, and `same` the process
/// of the previous transaction.
final class ListIsolationCheckerTest {
  private static final String UNREAD_CONFLICT = "y= x+1 z+1 / z= x+2 y+1";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          x+1 / x=1,9                   | garbage-read       | read-committed | T1 read [1, 9] from list "x", but nobody appended 9
          ! x+1 / x=1                   | G1a                | read-committed | T0, which appended 1, failed
          x+1 x+2 / x=1                 | G1b                | read-committed | T0 appended another element after 1
          x+1 / x=1,1                   | duplicate-elements | read-committed | T0 appended 1 only once
          x+1 x+2 / x+3 / x=2,1,3       | incompatible-order | read-committed | T0 appended 1 before 2
          x+1 / x+2 / x=1 / x=2,1       | incompatible-order | read-committed | T2 read [1], and neither is a prefix
          x+1 / x+2 x=1                 | internal           | read-committed | does not end with its own appends
          x=1 x+1                       | future-read        | read-committed | saw element 1, which it appended only later
          x+1 y+1 / x+2 y+2 / x=1,2 y=2,1 | G0               | read-committed | since T2 saw them in that order
          x+1 y=1 / y+1 x=1             | G1c                | read-committed | T0 read list "y" and saw element 1, which T1 appended
          x+1 / same x+2 / x=2          | G0-process         | strong-session-read-committed | process 0 ran T0 before T1
          x+1 / x+2 / x=2               | G0-realtime        | strong-read-committed | since T2 saw only the former
          x+1 y+1 / x=1 y=              | G-single           | snapshot-isolation | T1 read list "y" and did not see element 1
          x= x+1 / x= x+2               | G-single           | snapshot-isolation | by assumption
          y= x+1 z+1 / z= x+2 y+1       | G-single           | snapshot-isolation | by assumption
          x+1 / y+1 / x=1 y= / y=1 x=   | G-nonadjacent      | snapshot-isolation | did not see
          x+1 / same x=                 | G-single-process   | strong-session-snapshot-isolation | did not see
          x+1 / x=                      | G-single-realtime  | strong-snapshot-isolation | T0 returned before T1 was called
          x= y+1 / y= x+1               | G2-item            | serializable | did not see
          """)
  void namesAndExplainsTheAnomaly(String script, String name, String level, String reason) {
    Witness witness = check(Level.parse(level), script).witness().orElseThrow();

    assertThat(witness.name()).isEqualTo(name);
    assertThat(witness.level()).hasToString(level);
    assertThat(witness.cases().getFirst().edges()).anyMatch(edge -> edge.reason().contains(reason));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"? x+1 / x=", "? x+1 / x= / x=1", "! x+1 / x+1 / x=1", "? x+1 / same x+2 / x=2,1"})
  void unknownAndFailedAppendsConstrainNothingUntilTheyAreRead(String script) {
    assertThat(check(Level.STRICT_SERIALIZABLE, script).status()).isEqualTo(Status.VALID);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "x+1 y+1 / x+2 y+2 / x=1,2 / y=2,1 | 2 3",
        "x+1 y+1 / x+2 y+2 / x=1,2 y=2,1   | 2",
        "x+1 y=1 / y+1 x=1 / x=1           | ''"
      })
  void includesTheReadsThatProveAnOrderOfAppends(String script, String readers) {
    Witness witness = check(Level.READ_COMMITTED, script).witness().orElseThrow();

    assertThat(witness.operations()).extracting(Operation::index).containsExactly(0, 1);
    assertThat(
            String.join(" ", witness.evidence().stream().map(each -> "" + each.index()).toList()))
        .isEqualTo(readers);
  }

  @Test
  void refusesAnElementThatWasAppendedTwice() {
    assertThatThrownBy(() -> check(Level.SERIALIZABLE, "x+1 / x+1 / x=1"))
        .isInstanceOf(AmbiguousWriteException.class);
  }

  @Test
  void onlyTheSearchForSnapshotIsolationCanRunOutOfTime() {
    SearchBudget none = SearchBudget.standard().withTimeout(Duration.ofNanos(1));

    LevelVerdict verdict =
        new LevelChecker(Level.SNAPSHOT_ISOLATION, none).checkLists(history(UNREAD_CONFLICT));

    assertThat(verdict.status()).isEqualTo(Status.UNKNOWN);
    assertThat(verdict.findings().get(Level.SERIALIZABLE))
        .isInstanceOf(LevelFinding.Violated.class);
    assertThat(verdict.findings().get(Level.READ_COMMITTED)).isInstanceOf(LevelFinding.Holds.class);
  }

  /// Each literal is a pair of unread appenders, whose order says whether it is chosen. Missed
  /// appends close a cycle if a clause has no chosen literal, or two chosen ones contradict.
  @Test
  void snapshotIsolationHoldsExactlyIfAnEncodedFormulaIsSatisfiable() {
    RandomGenerator random = new Seed(1).stream("formulas");
    int satisfiable = 0;
    for (int round = 0; round < 100; round++) {
      int[] literals =
          IntStream.range(0, 16)
              .map(i -> random.nextInt(1, 4) * (random.nextBoolean() ? 1 : -1))
              .toArray();
      boolean expected = IntStream.range(0, 8).anyMatch(model -> satisfies(model, literals));

      assertThat(check(Level.SNAPSHOT_ISOLATION, encode(literals)).status())
          .isEqualTo(expected ? Status.VALID : Status.INVALID);
      satisfiable += expected ? 1 : 0;
    }
    assertThat(satisfiable).isBetween(10, 90);
  }

  /// Each clause consists of two consecutive literals.
  private static boolean satisfies(int model, int[] literals) {
    return IntStream.range(0, literals.length / 2)
        .allMatch(clause ->
            IntStream.of(literals[2 * clause], literals[2 * clause + 1])
                .anyMatch(
                    literal -> ((model >> (Math.abs(literal) - 1)) & 1) == (literal > 0 ? 1 : 0)));
  }

  private static String encode(int[] literals) {
    List<StringBuilder> transactions =
        IntStream.range(0, 2 * literals.length)
            .mapToObj(i -> new StringBuilder("k%d+%d".formatted(i / 2, i % 2)))
            .toList();
    for (int i = 0; i < literals.length; i++) {
      miss(transactions, 2 * i, 2 * (i ^ 1) + 1);
      for (int j = 0; j < literals.length; j++) {
        if (literals[i] == -literals[j]) {
          miss(transactions, 2 * i + 1, 2 * j);
        }
      }
    }
    return String.join(" / ", transactions);
  }

  private static void miss(List<StringBuilder> transactions, int reader, int appender) {
    String key = " m%d-%d".formatted(reader, appender);
    transactions.get(reader).append(key).append("=");
    transactions.get(appender).append(key).append("+1");
  }

  @Test
  void reducesALongCycleAndTakesLinearTimeForManyUnreadAppends() {
    String script =
        IntStream.range(0, 50_000).mapToObj(i -> "x+" + i).collect(Collectors.joining(" / "));

    assertThat(check(Level.SNAPSHOT_ISOLATION, script + " / x=").status()).isEqualTo(Status.VALID);
    assertThat(
            check(Level.STRICT_SERIALIZABLE, script + " / x=").witness().orElseThrow().operations())
        .hasSize(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          x+1 / x=1       | serializable                  | 2 3 0 1 | reads another version
          x+1 / x=1       | read-committed                | 2 3 0 1 | reads another version
          x+1 x+2 / x=1   | read-committed                | 0 1 2 3 | reads another version
          x+1 / x+2 / x=2 | serializable                  | 0 1 4 5 | reads another version
          x+1 / x=        | snapshot-isolation            | 0 1 2 3 | reads another version
          x+1 / x+2       | snapshot-isolation            | 0 2 1 3 | overlaps another appender
          x+1 / y+2       | serializable                  | 0 2 1 3 | overlaps another
          x+1 / x=        | strict-serializable           | 2 3 0 1 | begins too early
          x+1 / same x=   | strong-session-serializable   | 2 3 0 1 | begins too early
          x+1 / x=        | serializable                  | 2 3     | never commits
          ! x+1 / x=      | serializable                  | 2 3 0 1 | can't begin
          x+1             | snapshot-isolation            | 1       | can't commit
          """,
      quoteCharacter = '"')
  void verifierRejectsAWrongCertificate(String script, String level, String events, String error) {
    Transactions transactions = new Transactions();
    history(script).operations().forEach(transactions::add);
    int[] order = Stream.of(events.split(" ")).mapToInt(Integer::parseInt).toArray();

    assertThatIllegalStateException()
        .isThrownBy(() -> OrderVerifier.verify(transactions, Level.parse(level), order))
        .withMessageEndingWith(error);
  }

  private static LevelVerdict check(Level level, String script) {
    return new LevelChecker(level, SearchBudget.standard()).checkLists(history(script));
  }

  private static History history(String script) {
    List<Operation> operations = new ArrayList<>();
    for (String transaction : script.split(" / ", -1)) {
      int index = operations.size();
      Value steps =
          new Value.Sequence(
              Stream.of(transaction.split(" ", -1))
                  .filter(word -> word.contains("+") || word.contains("="))
                  .map(ListIsolationCheckerTest::step)
                  .toList());
      Outcome outcome =
          switch (transaction.charAt(0)) {
            case '!' -> Outcome.failed();
            case '?' -> Outcome.unknown();
            default -> Outcome.ok(steps);
          };
      int process = transaction.startsWith("same") ? index - 1 : index;
      operations.add(
          new Operation(
              index, process, "txn", Value.nil(), steps, outcome, 0, 0, 2 * index, 2 * index + 1));
    }
    return new History(operations);
  }

  private static Value step(String word) {
    String[] parts = word.split("[+=,]", -1);
    List<Value> elements =
        Stream.of(parts)
            .skip(1)
            .filter(part -> !part.isEmpty())
            .<Value>map(part -> Value.of(Long.parseLong(part)))
            .toList();
    return word.contains("+")
        ? Value.sequence(Value.keyword("append"), Value.of(parts[0]), elements.getFirst())
        : Value.sequence(Value.keyword("r"), Value.of(parts[0]), new Value.Sequence(elements));
  }
}
