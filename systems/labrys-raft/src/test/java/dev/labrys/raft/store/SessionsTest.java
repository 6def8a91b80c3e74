package dev.labrys.raft.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.keyvalue.store.Command;
import dev.labrys.cluster.keyvalue.store.Datum;
import dev.labrys.cluster.keyvalue.store.Query;
import dev.labrys.cluster.keyvalue.store.StateMachine;
import dev.labrys.cluster.keyvalue.store.Store;
import dev.labrys.cluster.keyvalue.store.StoreOperationResult;
import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import org.junit.jupiter.api.Test;

final class SessionsTest {
  private static final SessionResponse EXPIRED =
      new SessionResponse.Refused(SessionResponse.Reason.EXPIRED);
  private static final SessionResponse ANSWERED =
      new SessionResponse.Refused(SessionResponse.Reason.ANSWERED);
  private static final SessionResponse TOO_MANY =
      new SessionResponse.Refused(SessionResponse.Reason.TOO_MANY);

  private long index;

  private SessionResponse apply(StateMachine machine, SessionCommand command)
      throws WireFormatException {
    index++;
    return SessionResponse.of(machine.apply(index, command.toBytes()));
  }

  private Session open(StateMachine machine) throws WireFormatException {
    return new Session((SessionResponse.Opened) apply(machine, new SessionCommand.Open()));
  }

  private static Bytes addOne() {
    return new Command.Add("x", 1).toBytes();
  }

  private static SessionResponse total(long total) {
    return new SessionResponse.Executed(new StoreOperationResult.Found(Datum.of(total)).toBytes());
  }

  @Test
  void answersDuplicateFromCache() throws WireFormatException {
    Sessions sessions = new Sessions(new Store());
    Session session = open(sessions);
    SessionCommand.Request first = session.request(addOne());

    assertThat(apply(sessions, first)).isEqualTo(total(1));
    assertThat(apply(sessions, first)).isEqualTo(total(1));
    assertThat(apply(sessions, session.request(addOne()))).isEqualTo(total(2));
    assertThat(apply(sessions, first)).isEqualTo(total(1));
  }

  /// Tracking only the last sequence number of each client would drop the delayed request.
  @Test
  void executesAllConcurrentRequests() throws WireFormatException {
    Sessions sessions = new Sessions(new Store());
    Session session = open(sessions);
    SessionCommand.Request first = session.request(addOne());
    SessionCommand.Request second = session.request(addOne());
    SessionCommand.Request third = session.request(addOne());

    assertThat(apply(sessions, third)).isEqualTo(total(1));
    assertThat(apply(sessions, first)).isEqualTo(total(2));
    assertThat(apply(sessions, third)).isEqualTo(total(1));
    assertThat(apply(sessions, second)).isEqualTo(total(3));
    assertThat(apply(sessions, first)).isEqualTo(total(2));
  }

  @Test
  void finishedRequestsAreNeverExecutedAgain() throws WireFormatException {
    Sessions sessions = new Sessions(new Store());
    Session session = open(sessions);
    SessionCommand.Request answered = session.request(addOne());
    SessionCommand.Request givenUp = session.request(addOne());
    apply(sessions, answered);
    session.finished(answered);
    session.finished(givenUp);

    assertThat(apply(sessions, session.request(addOne()))).isEqualTo(total(2));
    assertThat(apply(sessions, answered)).isEqualTo(ANSWERED);
    assertThat(apply(sessions, givenUp)).isEqualTo(ANSWERED);
    assertThat(apply(sessions, session.request(addOne()))).isEqualTo(total(3));
  }

  @Test
  void unknownSessionExecutesNothing() throws WireFormatException {
    Sessions sessions = new Sessions(new Store());

    assertThat(apply(sessions, new SessionCommand.Request(7, 1, 1, addOne()))).isEqualTo(EXPIRED);
    assertThat(apply(sessions, new SessionCommand.Unprotected(addOne()))).isEqualTo(total(1));
  }

  @Test
  void closedSessionExecutesNothing() throws WireFormatException {
    Sessions sessions = new Sessions(new Store());
    Session session = open(sessions);

    assertThat(apply(sessions, session.close())).isEqualTo(new SessionResponse.Closed());
    assertThat(apply(sessions, session.request(addOne()))).isEqualTo(EXPIRED);
    assertThat(apply(sessions, session.close())).isEqualTo(new SessionResponse.Closed());
  }

  @Test
  void evictsLeastRecentlyUsedSession() throws WireFormatException {
    Sessions sessions = new Sessions(new Store(), new SessionLimits(2, 8));
    Session first = open(sessions);
    Session second = open(sessions);
    apply(sessions, first.request(addOne()));

    Session third = open(sessions);

    assertThat(apply(sessions, second.request(addOne()))).isEqualTo(EXPIRED);
    assertThat(apply(sessions, first.request(addOne()))).isEqualTo(total(2));
    assertThat(apply(sessions, third.request(addOne()))).isEqualTo(total(3));
  }

  @Test
  void rejectsTooManyUnansweredRequests() throws WireFormatException {
    Sessions sessions = new Sessions(new Store(), new SessionLimits(2, 2));
    Session session = open(sessions);
    SessionCommand.Request first = session.request(addOne());
    session.request(addOne());
    SessionCommand.Request third = session.request(addOne());

    assertThat(apply(sessions, third)).isEqualTo(TOO_MANY);
    apply(sessions, first);
    session.finished(first);
    assertThat(apply(sessions, session.request(addOne()))).isEqualTo(TOO_MANY);
    assertThat(apply(sessions, third)).isEqualTo(total(2));
  }

  @Test
  void answersQueryWithoutSession() throws WireFormatException {
    Sessions sessions = new Sessions(new Store());
    apply(sessions, new SessionCommand.Unprotected(addOne()));
    Bytes query = new SessionCommand.Unprotected(new Query.ReadCounter("x").toBytes()).toBytes();

    assertThat(SessionResponse.of(sessions.query(query))).isEqualTo(total(1));
    assertThat(SessionResponse.of(sessions.apply(9, query))).isEqualTo(total(1));
  }
}
