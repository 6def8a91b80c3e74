package dev.labrys.cluster.keyvalue.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.history.Seed;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Pins the encoding. Changing it makes existing logs and snapshots unreadable.
final class CodecTest {
  private static final int RUNS = 5_000;

  private static Bytes bytes(String hex) {
    return Bytes.copyOf(HexFormat.of().parseHex(hex.replace(" ", "")));
  }

  private static Stream<Arguments> everyStep() {
    return Stream.of(
        Arguments.of(new Command.Put("x", Datum.of(-3)), "01 01 0178 01 05"),
        Arguments.of(new Command.Append("x", Datum.of("ab")), "01 02 0178 026162"),
        Arguments.of(new Command.Delete("x"), "01 03 0178"),
        Arguments.of(
            new Command.CompareAndSet("x", Datum.nothing(), Datum.of("a")),
            "01 04 0178 00 02 0161"),
        Arguments.of(new Command.AppendItem("x", Datum.of(1)), "01 05 0178 01 02"),
        Arguments.of(new Command.Add("x", 300), "01 06 0178 d804"),
        Arguments.of(new Command.Insert("x", Datum.of(1)), "01 08 0178 01 02"),
        Arguments.of(new Command.Enqueue("x", Datum.of(1)), "01 0a 0178 01 02"),
        Arguments.of(new Command.Dequeue("x"), "01 0b 0178"),
        Arguments.of(new Command.Acquire("x", "y"), "01 0d 0178 0179"),
        Arguments.of(new Command.Release("x", "y"), "01 0f 0178 0179"),
        Arguments.of(
            new Command.All(List.of(new Command.Delete("x"), new Query.Get("y"))),
            "01 10 02 03 0178 40 0179"),
        Arguments.of(new Query.Get("x"), "01 40 0178"),
        Arguments.of(new Query.ReadList("x"), "01 41 0178"),
        Arguments.of(new Query.ItemAt("x", 1), "01 42 0178 02"),
        Arguments.of(new Query.ReadCounter("x"), "01 43 0178"),
        Arguments.of(new Query.Elements("x"), "01 45 0178"),
        Arguments.of(new Query.All(List.of(new Query.Get("x"))), "01 47 01 40 0178"));
  }

  @ParameterizedTest
  @MethodSource("everyStep")
  void stepFormatIsStable(StoreOperation step, String hex) throws WireFormatException {
    assertThat(step.toBytes()).isEqualTo(bytes(hex));
    assertThat(StoreOperation.of(bytes(hex))).isEqualTo(step);
  }

  private static Stream<Arguments> everyAnswer() {
    return Stream.of(
        Arguments.of(new StoreOperationResult.Done(), "01 01"),
        Arguments.of(new StoreOperationResult.Found(Datum.of("a")), "01 02 02 0161"),
        Arguments.of(new StoreOperationResult.Bool(true), "01 03"),
        Arguments.of(new StoreOperationResult.Bool(false), "01 04"),
        Arguments.of(
            new StoreOperationResult.Items(List.of(Datum.of(1), Datum.nothing())),
            "01 05 02 01 02 00"),
        Arguments.of(
            new StoreOperationResult.Batch(List.of(new StoreOperationResult.Done())),
            "01 06 01 01"),
        Arguments.of(
            new StoreOperationResult.Refused(StoreOperationResult.Reason.MALFORMED), "01 10"),
        Arguments.of(
            new StoreOperationResult.Refused(StoreOperationResult.Reason.NOT_A_QUERY), "01 11"),
        Arguments.of(
            new StoreOperationResult.Refused(StoreOperationResult.Reason.NOT_A_TEXT), "01 12"),
        Arguments.of(new StoreOperationResult.Refused(StoreOperationResult.Reason.FULL), "01 13"));
  }

  @ParameterizedTest
  @MethodSource("everyAnswer")
  void answerFormatIsStable(StoreOperationResult answer, String hex) throws WireFormatException {
    assertThat(answer.toBytes()).isEqualTo(bytes(hex));
    assertThat(StoreOperationResult.of(bytes(hex))).isEqualTo(answer);
  }

  @Test
  void roundTripsEveryStepAndAnswer() throws WireFormatException {
    StepSamples samples = new StepSamples(new Seed(1).stream("steps"));

    for (int run = 0; run < RUNS; run++) {
      StoreOperation step = samples.step();
      StoreOperationResult answer = samples.answer();

      assertThat(StoreOperation.of(step.toBytes())).isEqualTo(step);
      assertThat(StoreOperationResult.of(answer.toBytes())).isEqualTo(answer);
    }
  }

  @Test
  void truncatedInputIsRejected() {
    StepSamples samples = new StepSamples(new Seed(2).stream("steps"));

    for (int run = 0; run < 500; run++) {
      Bytes step = samples.step().toBytes();
      for (int length = 0; length < step.length(); length++) {
        Bytes cut = step.slice(0, length);
        assertThatThrownBy(() -> StoreOperation.of(cut)).isInstanceOf(WireFormatException.class);
      }
    }
  }

  @Test
  void anyInputGetsAResponse() throws WireFormatException {
    RandomGenerator random = new Seed(3).stream("damage");
    StepSamples samples = new StepSamples(random);
    Store store = new Store();

    int refused = 0;
    for (int run = 2; run < RUNS; run++) {
      Bytes step = samples.step().toBytes();
      StoreOperationResult answer =
          StoreOperationResult.of(store.apply(run, damaged(random, step)));
      StoreOperationResult.of(store.query(damaged(random, step)));
      refused +=
          answer.equals(new StoreOperationResult.Refused(StoreOperationResult.Reason.MALFORMED))
              ? 1
              : 0;
    }

    assertThat(refused).isBetween(RUNS / 10, 9 * RUNS / 10);
  }

  private static Bytes damaged(RandomGenerator random, Bytes whole) {
    byte[] damaged = whole.toArray();
    for (int i = 1 + random.nextInt(3); i > 0; i--) {
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);
    }
    return Bytes.copyOf(damaged);
  }
}
