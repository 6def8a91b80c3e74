package dev.labrys.workload.broker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class WorkQueueCheckTest {
  private final BrokerScript script = new BrokerScript("work-queue");

  @BeforeEach
  void enqueueTwoMessagesAndReceiveTheSecond() {
    script.perform(1, "enqueue", Value.of(1), Outcome.ok(Value.nil()));
    script.perform(1, "enqueue", Value.of(2), Outcome.ok(Value.nil()));
    script.returns(2, "receive", Value.of(2));
  }

  private static Value values(long... values) {
    return new Value.Sequence(LongStream.of(values).<Value>mapToObj(Value::of).toList());
  }

  private void assertLoses(long lost, Value remaining) {
    script.returns(1, "read", remaining);
    assertThat(script.violations())
        .singleElement()
        .asString()
        .startsWith("lost write")
        .contains("lacks message " + lost, "1 of 2");
  }

  @Test
  void allowsRedeliveryAndEitherOutcomeOfAnUnknownEnqueue() {
    script.returns(2, "ack", values(2));
    script.returns(3, "receive", Value.of(2));
    script.perform(4, "enqueue", Value.of(3), Outcome.unknown());
    script.perform(5, "enqueue", Value.of(4), Outcome.unknown());
    script.returns(1, "read", values(3, 1, 1));

    assertThat(script.status()).isEqualTo(Status.VALID);
  }

  @Test
  void unknownOutcomesExcuseOnlyTheMessagesOfAnAck() {
    script.perform(2, "ack", Value.nil(), Outcome.unknown());
    script.perform(3, "receive", Value.nil(), Outcome.unknown());

    assertLoses(1, values());
  }

  @Test
  void requiresRedeliveryDespiteAnotherClientsAck() {
    script.returns(3, "ack", values(2));

    assertLoses(2, values(1));
  }

  @Test
  void requiresRedeliveryAfterAFailedAck() {
    script.perform(2, "ack", Value.nil(), Outcome.failed());

    assertLoses(2, values(1));
  }

  @Test
  void requiresRedeliveryOfAMessageThatAnAckDidNotCover() {
    script.returns(2, "ack", values());

    assertLoses(2, values(1));
  }

  @Test
  void requiresRedeliveryAfterARequeue() {
    script.returns(2, "requeue", values(2));
    script.perform(2, "ack", Value.nil(), Outcome.unknown());

    assertLoses(2, values(1));
  }

  @Test
  void findsMessagesThatWereRefusedOrNeverSent() {
    script.perform(1, "enqueue", Value.of(3), Outcome.failed());
    script.returns(2, "receive", Value.of(3));
    script.returns(1, "read", values(1, 2, 9));

    assertThat(script.violations())
        .satisfiesExactly(
            refused -> assertThat(refused).startsWith("aborted read").contains("returned 3"),
            phantom -> assertThat(phantom).endsWith("returned 9, which no client had sent"));
  }
}
