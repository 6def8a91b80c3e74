package dev.labrys.cluster.keyvalue.line;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.SupportedOperations;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.keyvalue.KeyValueClient;
import dev.labrys.cluster.keyvalue.NotDoneException;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
final class LineStoreTest {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Duration SHORT = Duration.ofSeconds(2);

  private final List<Node> nodes = new ArrayList<>();

  /// A node that sends scripted replies until it runs out of them. The text after a `|` is sent
  /// separately.
  private static final class Node {
    private final ServerSocket listener;
    private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> replies;

    Node(String... replies) throws IOException {
      this.replies = new LinkedBlockingQueue<>(List.of(replies));
      listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
      Thread.ofPlatform().daemon().start(this::serve);
    }

    private void serve() {
      while (!listener.isClosed()) {
        try (Socket client = listener.accept();
            BufferedReader in =
                new BufferedReader(
                    new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))) {
          for (String line = in.readLine(); line != null; line = in.readLine()) {
            String reply = replies.poll();
            requests.add(line);
            for (String part : reply == null ? new String[0] : reply.split("\\|", -1)) {
              client.getOutputStream().write((part + "\n").getBytes(StandardCharsets.UTF_8));
            }
          }
        } catch (IOException closed) {
          // Either the next client connects, or the test is over.
        }
      }
    }

    Address address() {
      return new Address("127.0.0.1", listener.getLocalPort());
    }
  }

  private Node node(String... replies) throws IOException {
    Node node = new Node(replies);
    nodes.add(node);
    return node;
  }

  private LineStore store(Client.Routing routing) {
    SequencedMap<String, Address> addresses = new LinkedHashMap<>();
    nodes.forEach(node -> addresses.put("n" + (addresses.size() + 1), node.address()));
    return new LineStore(addresses, routing);
  }

  @AfterEach
  void end() throws IOException {
    for (Node node : nodes) {
      node.listener.close();
    }
  }

  @Test
  void sendsOneLinePerOperation() throws IOException {
    Node node = node("ok", "ok 5", "ok -", "ok true", "ok false");
    try (LineStore store = store(Client.Routing.OWN_NODE)) {
      store.put("x", "5", LONG);

      assertThat(store.get("x", LONG)).contains("5");
      assertThat(store.get("y", LONG)).isEmpty();
      assertThat(store.compareAndPut("x", Optional.of("5"), "6", LONG)).isTrue();
      assertThat(store.compareAndPut("x", Optional.empty(), "7", LONG)).isFalse();
    }
    assertThat(node.requests)
        .containsExactly("put x 5", "get x", "get y", "cas x 5 6", "cas x - 7");
  }

  @Test
  void onlyFailIsDefiniteFailure() throws IOException {
    node("fail no quorum", "unknown it was deposed", "what?", "ok\nok");
    try (LineStore store = store(Client.Routing.OWN_NODE)) {
      assertThatThrownBy(() -> store.put("x", "1", LONG))
          .isInstanceOf(NotDoneException.class)
          .hasMessage("n1 answered 'fail no quorum'");
      for (String reason :
          List.of(
              "n1 answered 'unknown it was deposed'",
              "malformed reply: n1 answered 'what?' to 'put x 1', not ok, fail or unknown",
              "malformed reply: n1 sent more than one line for a request: ok ok")) {
        assertThatThrownBy(() -> store.put("x", "1", LONG))
            .isNotInstanceOf(NotDoneException.class)
            .hasMessage(reason);
      }
    }
  }

  @Test
  void onlyProtocolViolationsAreMarkedAsMalformed() throws IOException {
    node("unknown malformed reply: none", "what?", "what?");
    Action write = new Action("register", "write", Value.nil(), Value.of(1));
    Action read = new Action("register", "read", Value.nil(), Value.nil());
    try (Client client = new KeyValueClient(store(Client.Routing.OWN_NODE))) {
      assertThat(Stream.of(write, write, read).map(action -> client.invoke(action, LONG)))
          .extracting(Reply::outcome, Reply::form)
          .containsExactly(
              tuple(Outcome.unknown(), Reply.Form.VALID),
              tuple(Outcome.unknown(), Reply.Form.UNREADABLE),
              tuple(Outcome.failed(), Reply.Form.UNREADABLE));
    }
  }

  @Test
  void reportsNodeThatRepliesTwice() throws IOException {
    node(Collections.nCopies(1_000, "ok 1|ok 1").toArray(String[]::new));
    try (LineStore store = store(Client.Routing.OWN_NODE)) {
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 1_000; i++) {
                  store.get("x", LONG);
                }
              })
          .hasMessageStartingWith("malformed reply: n1 sent ");
    }
  }

  @Test
  void lateReplyIsNotMatchedToOtherRequest() throws IOException {
    Node node = node();
    try (LineStore store = store(Client.Routing.OWN_NODE)) {
      assertThatThrownBy(() -> store.get("x", SHORT)).hasMessage("timed-out");
      assertThat(Await.until(LONG, () -> !node.requests.isEmpty())).isTrue();
      node.replies.add("ok 1");

      assertThat(store.get("x", LONG)).contains("1");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"fail not-leader", "fail no-state-machine"})
  void triesAnotherNodeIfTheFirstCannotServe(String refusal) throws IOException {
    Node own = node(refusal, "ok 2");
    node("ok 1");
    try (LineStore store = store(Client.Routing.OWN_NODE)) {
      assertThat(store.get("x", LONG)).contains("1");
      assertThat(store.get("x", LONG)).contains("2");
    }
    assertThat(own.requests).hasSize(2);
  }

  @Test
  void reportsTheRefusalOfEachNode() throws IOException {
    node("fail not-leader");
    node("fail busy");

    try (LineStore store = store(Client.Routing.OWN_NODE)) {
      assertThatThrownBy(() -> store.put("x", "1", LONG))
          .hasMessage("n1 answered 'fail not-leader'; n2 answered 'fail busy'");
    }
  }

  @Test
  void clientSticksToLeader() throws IOException {
    Node leader = node("ok 1", "ok 2");
    // Nothing listens on port 1, whereas another test may take an ephemeral port that was closed.
    SequencedMap<String, Address> addresses =
        new TreeMap<>(Map.of("n1", new Address("127.0.0.1", 1), "n2", leader.address()));
    try (LineStore store = new LineStore(addresses, Client.Routing.LEADER)) {
      assertThat(store.get("x", LONG)).contains("1");
      assertThat(store.get("x", LONG)).contains("2");
    }
    assertThat(leader.requests).hasSize(2);
  }

  @Test
  void sendsOwnOperationsAsJsonAndEmulatesOthers() throws IOException {
    Node node = node("ok [[\"r\", 4, [1]]]", "ok", "fail no", "unknown lost", "ok [1] 2", "ok 7");
    Value step = Value.keyword("r");
    Action own =
        new Action(
            "list-append",
            "txn",
            Value.of(1),
            Value.sequence(Value.sequence(step, Value.of(4), Value.nil())));
    Action read = new Action("register", "read", Value.of(2), Value.nil());
    SupportedOperations operations = SupportedOperations.of(List.of("key-value", "list-append"));
    try (Client client = new LineClient(store(Client.Routing.OWN_NODE), "p/", operations)) {
      assertThat(Stream.of(own, own, own, own, own, read).map(each -> client.invoke(each, LONG)))
          .extracting(Reply::outcome, Reply::form)
          .containsExactly(
              tuple(
                  Outcome.ok(
                      Value.sequence(
                          Value.sequence(step, Value.of(4), Value.sequence(Value.of(1))))),
                  Reply.Form.VALID),
              tuple(Outcome.ok(Value.nil()), Reply.Form.VALID),
              tuple(Outcome.failed(), Reply.Form.VALID),
              tuple(Outcome.unknown(), Reply.Form.VALID),
              tuple(Outcome.unknown(), Reply.Form.MISMATCHED),
              tuple(Outcome.ok(Value.of(7)), Reply.Form.VALID));
    }
    assertThat(node.requests)
        .containsOnly("list-append.txn p/list-append/1 [[\"r\",4,null]]", "get p/register/2");
  }
}
