package dev.labrys.raft.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.keyvalue.store.StoreOperationResult;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.raft.store.SessionResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The outcomes that the client reports, for scripted replies of the servers.
final class RaftClientTest {
  private static final Action WRITE = new Action("register", "write", Value.of("x"), Value.of(1));
  private static final Action READ = new Action("register", "read", Value.of("x"), Value.nil());
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration SHORT = Duration.ofMillis(500);

  private static final String OPENED = ok(new SessionResponse.Opened(7));
  private static final String DONE =
      ok(new SessionResponse.Executed(new StoreOperationResult.Done().toBytes()));
  private static final String EXPIRED =
      ok(new SessionResponse.Refused(SessionResponse.Reason.EXPIRED));
  private static final String BUSY = "fail busy";
  private static final String NOT_LEADER = "fail not-leader";
  private static final String UNKNOWN = "unknown leadership-lost";
  private static final String HANG_UP = "";

  private final SequencedMap<String, Address> nodes = new LinkedHashMap<>();
  private final List<ServerSocket> listeners = new ArrayList<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();

  @AfterEach
  void stopServers() throws IOException {
    for (ServerSocket listener : listeners) {
      listener.close();
    }
  }

  @Test
  void retriesCommandWithSameSequenceNumber() throws IOException {
    server(OPENED, BUSY, HANG_UP, UNKNOWN, DONE, HANG_UP, DONE);
    try (Client client = client(Client.Routing.LEADER)) {
      assertThat(client.invoke(WRITE, LONG).outcome()).isInstanceOf(Outcome.Ok.class);
      assertThat(client.invoke(WRITE, LONG).outcome()).isInstanceOf(Outcome.Ok.class);
    }

    assertThat(requests.subList(1, 5)).containsOnly(requests.get(1));
    assertThat(requests.subList(5, 7))
        .containsOnly(requests.get(5))
        .doesNotContain(requests.get(1));
  }

  @Test
  void reportsUnansweredCommandAsUnknownDespiteLaterRejections() throws IOException {
    server(OPENED, DONE, HANG_UP, BUSY);
    try (Client client = client(Client.Routing.LEADER)) {
      client.invoke(WRITE, LONG);

      assertThat(client.invoke(WRITE, Duration.ofSeconds(2)).outcome())
          .isInstanceOf(Outcome.Unknown.class);
    }
  }

  @Test
  void reportsUnansweredQueryAsFailed() throws IOException {
    server(HANG_UP);
    try (Client client = client(Client.Routing.LEADER)) {
      assertThat(client.invoke(READ, SHORT).outcome()).isInstanceOf(Outcome.Failed.class);
    }
  }

  @Test
  void replacesExpiredSession() throws IOException {
    server(OPENED, EXPIRED, OPENED, HANG_UP, EXPIRED, OPENED, DONE);
    try (Client client = client(Client.Routing.LEADER)) {
      assertThat(client.invoke(WRITE, LONG).outcome()).isInstanceOf(Outcome.Failed.class);
      assertThat(client.invoke(WRITE, LONG).outcome()).isInstanceOf(Outcome.Unknown.class);
      assertThat(client.invoke(WRITE, LONG).outcome()).isInstanceOf(Outcome.Ok.class);
    }
  }

  @Test
  void sendsCommandsToLeaderAndQueriesToOwnNode() throws IOException {
    server(NOT_LEADER);
    server(OPENED, DONE);
    try (Client client = client(Client.Routing.OWN_NODE)) {
      assertThat(client.invoke(WRITE, LONG).outcome()).isInstanceOf(Outcome.Ok.class);
      assertThat(client.invoke(READ, SHORT).outcome()).isInstanceOf(Outcome.Failed.class);
    }
  }

  @Test
  void reportsFailureIfNoNodeIsReachable() throws IOException {
    server(HANG_UP);
    stopServers();
    try (Client client = client(Client.Routing.LEADER)) {
      assertThat(client.invoke(WRITE, SHORT).outcome()).isInstanceOf(Outcome.Failed.class);
    }
  }

  private Client client(Client.Routing routing) {
    return new RaftClient(nodes, "test", routing);
  }

  private static String ok(SessionResponse response) {
    return "ok " + Base64.getEncoder().encodeToString(response.toBytes().toArray());
  }

  /// Starts a server that sends the given replies in order, and then repeats the last one.
  private void server(String... replies) throws IOException {
    ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    listeners.add(listener);
    nodes.put(
        "n" + listeners.size(),
        new Address(listener.getInetAddress().getHostAddress(), listener.getLocalPort()));
    Deque<String> script = new ArrayDeque<>(List.of(replies));
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          while (!listener.isClosed()) {
            try (Socket socket = listener.accept()) {
              serve(socket, script);
            } catch (IOException _) {
              // The client has disconnected, or the test is over.
            }
          }
        });
  }

  private void serve(Socket socket, Deque<String> script) throws IOException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      requests.add(line);
      String reply = script.size() > 1 ? script.remove() : script.element();
      if (reply.equals(HANG_UP)) {
        return;
      }
      socket.getOutputStream().write((reply + "\n").getBytes(StandardCharsets.UTF_8));
    }
  }
}
