package dev.labrys.workload.broker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.FaultEffect;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class StreamCheckTest {
  private final BrokerScript script = new BrokerScript("stream");

  /// Publishes messages whose values are ten times their offsets.
  private void publish(long... offsets) {
    for (long offset : offsets) {
      script.perform(1, "publish", Value.of(10 * offset), Outcome.ok(Value.of(offset)));
    }
  }

  private static Value message(long offset, long value) {
    return Value.object("offset", Value.of(offset), "value", Value.of(value));
  }

  private static Value messages(long... offsets) {
    return new Value.Sequence(
        LongStream.of(offsets).mapToObj(offset -> message(offset, 10 * offset)).toList());
  }

  private void poll(Value after, Value messages) {
    script.returns(2, "poll", Value.object("after", after, "messages", messages));
  }

  private void suffer(List<String> nodes, FaultEffect... effects) {
    nodes.stream().map(node -> script.run.inject(node, effects)).toList().forEach(script.run::heal);
  }

  @Test
  void allowsGapsDuplicatesAndConsumersThatLagOrStartAgain() {
    publish(0, 4);
    script.perform(4, "publish", Value.of(50), Outcome.unknown());
    script.perform(5, "publish", Value.of(60), Outcome.unknown());
    poll(Value.nil(), messages(0));
    poll(Value.of(0), messages());
    poll(Value.of(0), messages(4, 5));
    poll(Value.nil(), messages(0, 4));
    script.returns(
        3, "read", Value.sequence(message(0, 0), message(4, 40), message(5, 50), message(7, 40)));

    assertThat(script.status()).isEqualTo(Status.VALID);
  }

  @Test
  void allowsConcurrentOperationsInAnyOrder() {
    script.run.clients().invoke(4, "publish", Value.of(0), Value.of(10));
    script.run.clients().invoke(5, "read", Value.of(0), Value.nil());
    publish(2);
    poll(Value.nil(), messages(1, 2));
    script.run.clients().ok(4, Value.of(1));
    script.run.clients().ok(5, messages());

    assertThat(script.status()).isEqualTo(Status.VALID);
  }

  @Test
  void isVacuousWithoutARead() {
    publish(1);
    poll(Value.nil(), messages(1));

    assertThat(script.status()).isEqualTo(Status.VACUOUS);
  }

  @Test
  void isVacuousIfConsumersReceiveNothing() {
    publish(1);
    poll(Value.nil(), messages());
    script.returns(1, "read", messages(1));

    assertThat(script.status()).isEqualTo(Status.VACUOUS);
  }

  /// The symptom of nats-server#7549, after a bit flip or a truncation.
  @ParameterizedTest
  @EnumSource(names = {"CORRUPTS_DATA", "LOSES_DURABLE_DATA"})
  void findsAHoleInADamagedReplica(FaultEffect damage) {
    publish(1, 2, 3, 4);
    suffer(List.of("n2"), damage);
    script.returns(1, "read", messages(1, 2, 3, 4));
    script.returns(2, "read", messages(1, 4));

    assertThat(script.violations())
        .containsExactly(
            "lost write: key 0: the read through n2 at 6.00 s lacks message 20 of the publish"
                + " through n1 at 2.00 s; in all, 2 of 4 acknowledged messages are missing from"
                + " at least one read (through n2)");
  }

  /// The symptom of nats-server#6888 after kills, and of #7556 after damage to snapshots.
  @ParameterizedTest
  @EnumSource(names = {"STOPS_PROCESS", "CORRUPTS_DATA"})
  void findsADeletedLog(FaultEffect effect) {
    publish(1, 2);
    suffer(List.of("n3", "n5"), effect);
    script.returns(1, "read", messages());

    assertThat(script.violations()).singleElement().asString().contains("lost write", "2 of 2");
  }

  /// The symptom of nats-server#7564 after a power loss, and of #7545 after membership changes.
  @ParameterizedTest
  @EnumSource(names = {"LOSES_UNSYNCED_DATA", "CHANGES_MEMBERSHIP"})
  void findsALostSuffix(FaultEffect effect) {
    publish(1, 2, 3);
    suffer(RunScript.NODES, effect);
    script.returns(1, "read", messages(1));

    assertThat(script.violations()).singleElement().asString().contains("lost write", "2 of 3");
  }

  /// The symptom of nats-server#7567.
  @Test
  void findsReplicasWithDifferentMessagesAtOneOffset() {
    publish(1, 2);
    suffer(List.of("n3"), FaultEffect.LOSES_UNSYNCED_DATA);
    script.perform(2, "publish", Value.of(99), Outcome.ok(Value.of(2)));
    script.returns(1, "read", messages(1, 2));
    script.returns(2, "read", Value.sequence(message(1, 10), message(2, 99)));

    assertThat(script.violations())
        .satisfiesExactly(
            lost -> assertThat(lost).contains("2 of 3").endsWith("(through n1, n2)"),
            conflict ->
                assertThat(conflict)
                    .startsWith("offset conflict: key 0: offset 2 has message 20")
                    .contains("but 99"));
  }

  @Test
  void findsAnOffsetThatDecreases() {
    publish(1, 5, 3);

    assertThat(script.violations())
        .singleElement()
        .asString()
        .contains("got offset 3", "had got offset 5");
  }

  @Test
  void findsDeliveriesOutOfOrder() {
    publish(1, 2);
    poll(Value.of(2), messages(1));

    assertThat(script.violations())
        .singleElement()
        .asString()
        .endsWith("returned offset 1 after offset 2");
  }

  @Test
  void findsAMessageThatAConsumerSkipped() {
    publish(1, 2, 3);
    poll(Value.of(1), messages(3));
    script.returns(1, "read", messages(1, 2, 3));

    assertThat(script.violations())
        .singleElement()
        .asString()
        .startsWith("skipped message")
        .contains("skipped offset 2");
  }

  @Test
  void findsADeliveredMessageThatVanished() {
    script.perform(4, "publish", Value.of(10), Outcome.unknown());
    poll(Value.nil(), messages(1));
    script.returns(1, "read", messages());

    assertThat(script.violations())
        .singleElement()
        .asString()
        .contains("the read", "skipped offset 1");
  }

  @Test
  void findsMessagesThatWereRefusedOrNotYetSent() {
    script.perform(1, "publish", Value.of(10), Outcome.failed());
    poll(Value.nil(), messages(1, 2));
    publish(2);

    assertThat(script.violations())
        .satisfiesExactly(
            refused -> assertThat(refused).startsWith("aborted read").contains("returned 10"),
            early -> assertThat(early).endsWith("returned 20, which no client had sent"));
  }
}
