package dev.labrys.cluster.keyvalue.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StoreTest {
  private static final StoreOperationResult DONE = new StoreOperationResult.Done();
  private static final StoreOperationResult YES = new StoreOperationResult.Bool(true);
  private static final StoreOperationResult NO = new StoreOperationResult.Bool(false);
  private static final StoreOperationResult NOTHING =
      new StoreOperationResult.Found(Datum.nothing());
  private static final StoreOperationResult FULL =
      new StoreOperationResult.Refused(StoreOperationResult.Reason.FULL);

  private final Store store = new Store();

  private StoreOperationResult apply(Command command) {
    return apply(store, command);
  }

  private static StoreOperationResult apply(Store store, Command command) {
    return answer(store.apply(1, command.toBytes()));
  }

  private StoreOperationResult ask(Query query) {
    return answer(store.query(query.toBytes()));
  }

  private static StoreOperationResult answer(Bytes bytes) {
    try {
      return StoreOperationResult.of(bytes);
    } catch (WireFormatException malformed) {
      throw new AssertionError(malformed);
    }
  }

  private static StoreOperationResult found(long number) {
    return new StoreOperationResult.Found(Datum.of(number));
  }

  private static StoreOperationResult found(String text) {
    return new StoreOperationResult.Found(Datum.of(text));
  }

  @Test
  void registerReturnsLastPut() {
    assertThat(ask(new Query.Get("x"))).isEqualTo(NOTHING);
    assertThat(apply(new Command.Put("x", Datum.of(7)))).isEqualTo(DONE);
    assertThat(apply(new Command.Put("y", Datum.of("seven")))).isEqualTo(DONE);
    assertThat(ask(new Query.Get("x"))).isEqualTo(found(7));
    assertThat(ask(new Query.Get("y"))).isEqualTo(found("seven"));
    assertThat(apply(new Command.Delete("x"))).isEqualTo(DONE);
    assertThat(ask(new Query.Get("x"))).isEqualTo(NOTHING);
    assertThat(ask(new Query.Get("y"))).isEqualTo(found("seven"));
  }

  @Test
  void appendsToText() {
    assertThat(apply(new Command.Append("x", Datum.of("a")))).isEqualTo(DONE);
    assertThat(apply(new Command.Append("x", Datum.of("žb")))).isEqualTo(DONE);
    Bytes before = store.query(new Query.Get("x").toBytes());
    assertThat(apply(new Command.Append("x", Datum.of("c")))).isEqualTo(DONE);

    assertThat(ask(new Query.Get("x"))).isEqualTo(found("ažbc"));
    assertThat(answer(before)).isEqualTo(found("ažb"));
  }

  @Test
  void appendsToReplacedText() {
    apply(new Command.Append("x", Datum.of("a")));
    apply(new Command.Append("x", Datum.of("b")));
    apply(new Command.Put("x", Datum.of("c")));
    apply(new Command.Append("x", Datum.of("d")));

    assertThat(ask(new Query.Get("x"))).isEqualTo(found("cd"));
  }

  @Test
  void doesNotAppendToNumber() {
    apply(new Command.Put("x", Datum.of(7)));

    assertThat(apply(new Command.Append("x", Datum.of("a"))))
        .isEqualTo(new StoreOperationResult.Refused(StoreOperationResult.Reason.NOT_A_TEXT));
    assertThat(ask(new Query.Get("x"))).isEqualTo(found(7));
  }

  @Test
  void compareAndSetReplacesExpectedValue() {
    assertThat(apply(new Command.CompareAndSet("x", Datum.of(1), Datum.of(2)))).isEqualTo(NO);
    assertThat(apply(new Command.CompareAndSet("x", Datum.nothing(), Datum.of(1)))).isEqualTo(YES);
    assertThat(apply(new Command.CompareAndSet("x", Datum.of("1"), Datum.of(3)))).isEqualTo(NO);
    assertThat(apply(new Command.CompareAndSet("x", Datum.of(1), Datum.of(2)))).isEqualTo(YES);
    assertThat(ask(new Query.Get("x"))).isEqualTo(found(2));
    assertThat(apply(new Command.CompareAndSet("x", Datum.of(2), Datum.nothing()))).isEqualTo(YES);
    assertThat(ask(new Query.Get("x"))).isEqualTo(NOTHING);
  }

  @Test
  void listReturnsIndexOfEachItem() {
    assertThat(apply(new Command.AppendItem("l", Datum.of(5)))).isEqualTo(found(0));
    assertThat(apply(new Command.AppendItem("l", Datum.of("b")))).isEqualTo(found(1));
    assertThat(apply(new Command.AppendItem("m", Datum.of(6)))).isEqualTo(found(0));

    assertThat(ask(new Query.ReadList("l")))
        .isEqualTo(new StoreOperationResult.Items(List.of(Datum.of(5), Datum.of("b"))));
    assertThat(ask(new Query.ItemAt("l", 1))).isEqualTo(found("b"));
    assertThat(ask(new Query.ItemAt("l", 2))).isEqualTo(NOTHING);
    assertThat(ask(new Query.ItemAt("l", -1))).isEqualTo(NOTHING);
    assertThat(ask(new Query.ReadList("n"))).isEqualTo(new StoreOperationResult.Items(List.of()));
  }

  @Test
  void counterReturnsEachTotal() {
    assertThat(apply(new Command.Add("c", 5))).isEqualTo(found(5));
    assertThat(apply(new Command.Add("c", -7))).isEqualTo(found(-2));
    assertThat(ask(new Query.ReadCounter("c"))).isEqualTo(found(-2));
    assertThat(apply(new Command.Add("c", Long.MIN_VALUE))).isEqualTo(found(Long.MAX_VALUE - 1));
    assertThat(ask(new Query.ReadCounter("d"))).isEqualTo(found(0));
  }

  @Test
  void setIgnoresDuplicates() {
    assertThat(apply(new Command.Insert("s", Datum.of(2)))).isEqualTo(YES);
    assertThat(apply(new Command.Insert("s", Datum.of(1)))).isEqualTo(YES);
    assertThat(apply(new Command.Insert("s", Datum.of(2)))).isEqualTo(NO);
    assertThat(ask(new Query.Elements("s")))
        .isEqualTo(new StoreOperationResult.Items(List.of(Datum.of(2), Datum.of(1))));
  }

  @Test
  void dequeuesInFifoOrder() {
    for (int i = 1; i <= 3; i++) {
      assertThat(apply(new Command.Enqueue("q", Datum.of(i)))).isEqualTo(DONE);
    }

    assertThat(apply(new Command.Dequeue("q"))).isEqualTo(found(1));
    assertThat(apply(new Command.Dequeue("q"))).isEqualTo(found(2));
    assertThat(apply(new Command.Dequeue("q"))).isEqualTo(found(3));
    assertThat(apply(new Command.Dequeue("q"))).isEqualTo(NOTHING);
  }

  @Test
  void lockIsExclusive() {
    assertThat(apply(new Command.Acquire("k", "ann"))).isEqualTo(found(1));
    assertThat(apply(new Command.Acquire("k", "bob"))).isEqualTo(NOTHING);
    assertThat(apply(new Command.Acquire("k", "ann"))).isEqualTo(NOTHING);
    assertThat(apply(new Command.Release("k", "bob"))).isEqualTo(NO);
    assertThat(apply(new Command.Release("k", "ann"))).isEqualTo(YES);
    assertThat(apply(new Command.Release("k", "ann"))).isEqualTo(NO);
    assertThat(apply(new Command.Acquire("k", "bob"))).isEqualTo(found(2));
    assertThat(apply(new Command.Acquire("j", "bob"))).isEqualTo(found(1));
  }

  @Test
  void kindsHaveSeparateNamespaces() {
    apply(new Command.Put("x", Datum.of(1)));
    apply(new Command.AppendItem("x", Datum.of(2)));
    apply(new Command.Add("x", 3));
    apply(new Command.Insert("x", Datum.of(4)));
    apply(new Command.Enqueue("x", Datum.of(5)));

    assertThat(ask(new Query.Get("x"))).isEqualTo(found(1));
    assertThat(ask(new Query.ItemAt("x", 0))).isEqualTo(found(2));
    assertThat(ask(new Query.ReadCounter("x"))).isEqualTo(found(3));
    assertThat(ask(new Query.Elements("x")))
        .isEqualTo(new StoreOperationResult.Items(List.of(Datum.of(4))));
    assertThat(apply(new Command.Dequeue("x"))).isEqualTo(found(5));
  }

  @Test
  void transactionReadsItsOwnWrites() {
    Command transaction =
        new Command.All(
            List.of(
                new Query.ReadList("l"),
                new Command.AppendItem("l", Datum.of(7)),
                new Query.ReadList("l"),
                new Command.Put("x", Datum.of(8)),
                new Command.Append("x", Datum.of("no")),
                new Query.Get("x")));

    assertThat(apply(transaction))
        .isEqualTo(
            new StoreOperationResult.Batch(
                List.of(
                    new StoreOperationResult.Items(List.of()),
                    found(0),
                    new StoreOperationResult.Items(List.of(Datum.of(7))),
                    DONE,
                    new StoreOperationResult.Refused(StoreOperationResult.Reason.NOT_A_TEXT),
                    found(8))));
  }

  @Test
  void rejectsNestedSteps() {
    Query.All queries = new Query.All(List.of());
    Command.All steps = new Command.All(List.of(new Query.Get("x")));

    assertThatThrownBy(() -> new Query.All(List.of(queries)))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new Command.All(List.of(queries)))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new Command.All(List.of(steps)))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() ->
            new StoreOperationResult.Batch(List.of(new StoreOperationResult.Batch(List.of()))))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void rejectsCommandAsQuery() {
    assertThat(answer(store.query(new Command.Add("x", 1).toBytes())))
        .isEqualTo(new StoreOperationResult.Refused(StoreOperationResult.Reason.NOT_A_QUERY));
    assertThat(ask(new Query.ReadCounter("x"))).isEqualTo(found(0));
    assertThat(answer(store.apply(1, new Query.ReadCounter("x").toBytes()))).isEqualTo(found(0));
  }

  @Test
  void rejectsMalformedBytes() {
    StoreOperationResult malformed =
        new StoreOperationResult.Refused(StoreOperationResult.Reason.MALFORMED);

    assertThat(answer(store.apply(1, Bytes.EMPTY))).isEqualTo(malformed);
    assertThat(answer(store.apply(1, Bytes.of("x")))).isEqualTo(malformed);
    assertThat(answer(store.query(Bytes.of("\u0001x")))).isEqualTo(malformed);
    assertThatThrownBy(() -> store.restore(Bytes.of("x")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("malformed store snapshot");
  }

  @Test
  void appendingStopsAtTheSizeLimit() {
    assertThat(apply(new Command.Put("x", Datum.of("a".repeat(Registers.MAX_TEXT_BYTES - 1)))))
        .isEqualTo(DONE);
    assertThat(apply(new Command.Append("x", Datum.of("b")))).isEqualTo(DONE);
    assertThat(apply(new Command.Append("x", Datum.of("c")))).isEqualTo(FULL);
  }
}
