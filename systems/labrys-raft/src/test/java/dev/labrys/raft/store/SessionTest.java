package dev.labrys.raft.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import org.junit.jupiter.api.Test;

final class SessionTest {
  private static final Bytes COMMAND = Bytes.of("c");

  private final Session session = new Session(new SessionResponse.Opened(7));

  @Test
  void requestsAreNumberedFromOne() {
    assertThat(session.request(COMMAND)).isEqualTo(new SessionCommand.Request(7, 1, 1, COMMAND));
    assertThat(session.request(COMMAND)).isEqualTo(new SessionCommand.Request(7, 2, 1, COMMAND));
  }

  @Test
  void requestCarriesLowestUnansweredNumber() {
    SessionCommand.Request first = session.request(COMMAND);
    SessionCommand.Request second = session.request(COMMAND);
    session.finished(second);

    assertThat(session.request(COMMAND).lowestUnanswered()).isEqualTo(1);
    session.finished(first);
    assertThat(session.request(COMMAND).lowestUnanswered()).isEqualTo(3);
  }

  @Test
  void finishingRequestIsIdempotent() {
    SessionCommand.Request first = session.request(COMMAND);
    session.finished(first);
    session.finished(first);

    assertThat(session.request(COMMAND)).isEqualTo(new SessionCommand.Request(7, 2, 2, COMMAND));
  }

  @Test
  void rejectsInvalidLowestUnansweredNumber() {
    assertThatThrownBy(() -> new SessionCommand.Request(7, 1, 2, COMMAND))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("request 1 has an invalid lowest unanswered number: 2");
    assertThatThrownBy(() -> new SessionCommand.Request(7, 1, 0, COMMAND))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
