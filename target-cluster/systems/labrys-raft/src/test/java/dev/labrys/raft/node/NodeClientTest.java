package dev.labrys.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.keyvalue.store.Command;
import dev.labrys.keyvalue.store.Datum;
import dev.labrys.keyvalue.store.Query;
import dev.labrys.keyvalue.store.StepResult;
import dev.labrys.raft.store.SessionCommand;
import dev.labrys.raft.store.SessionResponse;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// What a client says it knows, whatever the servers do to it.
final class NodeClientTest {
  private static final Command PUT = new Command.Put("x", Datum.of(1));
  private static final Query GET = new Query.Get("x");
  private static final Duration LONG = Duration.ofNanos(Await.TIMEOUT);
  private static final Duration SHORT = Duration.ofMillis(150);

  private static final Optional<NodeReply> OPENED = answer(new SessionResponse.Opened(7));
  private static final Optional<NodeReply> DONE =
      answer(new SessionResponse.Executed(new StepResult.Done().toBytes()));
  private static final Optional<NodeReply> EXPIRED =
      answer(new SessionResponse.Refused(SessionResponse.Reason.EXPIRED));
  private static final Optional<NodeReply> BUSY = Optional.of(new NodeReply.Refused("busy", ""));
  private static final Optional<NodeReply> UNKNOWN =
      Optional.of(new NodeReply.Unknown("leadership-lost"));
  private static final Optional<NodeReply> HANG_UP = ScriptedServer.HANG_UP;

  private static Optional<NodeReply> answer(SessionResponse answer) {
    return Optional.of(new NodeReply.Answered(answer.toBytes()));
  }

  @Test
  void aCommandIsRepeatedUnderItsNumberUntilItIsAnswered() throws Exception {
    try (ScriptedServer server =
            new ScriptedServer(OPENED, BUSY, HANG_UP, UNKNOWN, DONE, HANG_UP, DONE);
        NodeClient client = client(server.address())) {
      assertThat(client.command(PUT, LONG)).isEqualTo(answered());
      assertThat(client.command(PUT, LONG)).isEqualTo(answered());

      assertThat(server.asked().subList(1, 5)).containsOnly(request(7, 1));
      assertThat(server.asked().subList(5, 7)).containsOnly(request(7, 2));
    }
  }

  @Test
  void aCommandThatIsNeverAnsweredIsUnknownAlsoIfItWasRefusedLater() throws Exception {
    try (ScriptedServer server = new ScriptedServer(OPENED, HANG_UP, BUSY, BUSY);
        NodeClient client = client(server.address())) {
      assertThat(client.command(PUT, SHORT)).isInstanceOf(ClientOutcome.Unknown.class);
    }
  }

  @Test
  void aQueryThatIsNeverAnsweredDidNothing() throws Exception {
    try (ScriptedServer server = new ScriptedServer(HANG_UP);
        NodeClient client = client(server.address())) {
      assertThat(client.query(GET, SHORT)).isInstanceOf(ClientOutcome.Refused.class);
    }
  }

  @Test
  void aSessionThatHasExpiredIsReplacedIfNothingCanHaveHappened() throws Exception {
    Optional<NodeReply> opened = answer(new SessionResponse.Opened(8));
    try (ScriptedServer server = new ScriptedServer(OPENED, EXPIRED, opened, DONE);
        NodeClient client = client(server.address())) {
      assertThat(client.command(PUT, LONG)).isEqualTo(answered());

      assertThat(server.asked().getLast()).isEqualTo(request(8, 1));
    }
  }

  @Test
  void aSessionThatHasExpiredMeanwhileLeavesTheCommandUnknown() throws Exception {
    try (ScriptedServer server = new ScriptedServer(OPENED, HANG_UP, EXPIRED);
        NodeClient client = client(server.address())) {
      assertThat(client.command(PUT, LONG)).isInstanceOf(ClientOutcome.Unknown.class);
    }
  }

  @Test
  void itGoesWhereTheLeaderIs() throws Exception {
    try (ScriptedServer leader = new ScriptedServer(OPENED, DONE);
        ScriptedServer follower =
            new ScriptedServer(Optional.of(new NodeReply.Refused("not-leader", leader.address())));
        NodeClient client = client(follower.address())) {
      assertThat(client.command(PUT, LONG)).isEqualTo(answered());
    }
  }

  @Test
  void anUnreachableClusterRefusesRequests() throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    try (NodeClient client = client("127.0.0.1:" + port)) {
      assertThat(client.command(PUT, SHORT)).isInstanceOf(ClientOutcome.Refused.class);
    }
  }

  private static NodeClient client(String address) {
    return new NodeClient(List.of(address), "test", NodeClient.Redirects.FOLLOW);
  }

  private static ClientOutcome answered() {
    return new ClientOutcome.Answered(new StepResult.Done());
  }

  private static NodeRequest request(long session, long number) {
    return new NodeRequest.Command(
        new SessionCommand.Request(session, number, number, PUT.toBytes()).toBytes());
  }
}
