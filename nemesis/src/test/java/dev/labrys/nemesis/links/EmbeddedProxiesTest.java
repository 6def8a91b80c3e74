package dev.labrys.nemesis.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.FreePorts;
import dev.labrys.history.Seed;
import dev.labrys.nemesis.proxy.EmbeddedProxies;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
final class EmbeddedProxiesTest extends LinksContract {
  private static final int ALWAYS = 1_000_000;

  /// The two ends of a connection from the clients to n1.
  private record Ends(Socket sender, Socket receiver) {
    void send(String hex) throws IOException {
      sender.getOutputStream().write(HexFormat.of().parseHex(hex));
    }

    String receive(int bytes) throws IOException {
      return HexFormat.of().formatHex(receiver.getInputStream().readNBytes(bytes));
    }

    String closeAndReceiveAll() throws IOException {
      sender.shutdownOutput();
      return receive(Integer.MAX_VALUE);
    }
  }

  @Override
  Links connect(String tag) {
    return new EmbeddedProxies(Optional.of("lines"), new Seed(1), _ -> true);
  }

  private Ends open(String framing) throws IOException {
    links.close();
    links = new EmbeddedProxies(Optional.of(framing), new Seed(1), _ -> true);
    try (ServerSocket node = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      Address proxy =
          links.between(CLIENTS, N1, new Address(LOOPBACK, node.getLocalPort()), LOOPBACK);
      Ends ends = new Ends(new Socket(proxy.host(), proxy.port()), node.accept());
      open.addAll(List.of(ends.sender(), ends.receiver()));
      return ends;
    }
  }

  private void makeUnreliable(int drop, int duplicate, int reorder, long maxNanos)
      throws IOException {
    links.set(
        Map.of(
            DirectedLink.toNode(N1),
            new LinkState.Unreliable(
                new LinkState.Chances(drop, duplicate, reorder), 0, maxNanos)));
  }

  @Test
  void reportsTimeInWhichItCouldNotForward() throws IOException {
    long busyNanos = TimeUnit.MILLISECONDS.toNanos(200);
    Ends ends = open("lines");
    AtomicLong longestNanos = new AtomicLong();
    links.onLag((_, nanos) -> longestNanos.accumulateAndGet(nanos, Math::max));
    links.intercept(_ -> Await.untilUninterruptibly(Duration.ofNanos(busyNanos), () -> false));

    ends.send("610a");

    assertThat(
            Await.untilUninterruptibly(
                Duration.ofMinutes(1), () -> longestNanos.get() > busyNanos / 2))
        .isTrue();
  }

  @Test
  void cutHidesCloseAndBlocksNewConnections() throws IOException {
    TestConnection connection = connection(CLIENTS, N1);
    links.set(
        Map.of(
            DirectedLink.toNode(N1),
            LinkState.Blocked.HELD,
            DirectedLink.toClients(N1),
            LinkState.Blocked.HELD));
    connection.shutdownAccepterOutput();
    assertThat(connection.seesCloseWithin(200)).isFalse();
    try (Socket _ = connection.openUnaccepted()) {
      assertThat(connection.isAcceptedWithin(200)).isFalse();
      links.set(Map.of());
      assertThat(connection.isAcceptedWithin(60_000)).isTrue();
    }
    assertThat(connection.seesCloseWithin(60_000)).isTrue();
  }

  /// The fault begins in the middle of a frame, whose rest must still arrive.
  @ParameterizedTest
  @CsvSource({
    "lines,            61,       620a,       630a",
    "length:1:big,     0261,     62,         0163",
    "length:2:little,  02,       006162,     010063",
    "length:4:big:-4,  00000006, 6162,       0000000563",
    "length:8:big:1,   00000000, 0000000061, 000000000000000063",
    "labrys,           00000002, 000000000461, 000000010000000004"
  })
  void faultsApplyToWholeMessagesOfAnOpenConnection(
      String framing, String begin, String rest, String message) throws IOException {
    Ends ends = open(framing);
    ends.send(begin);
    assertThat(ends.receive(begin.length() / 2)).isEqualTo(begin);

    makeUnreliable(0, ALWAYS, 0, 0);
    ends.send(rest + message);
    assertThat(ends.receive(rest.length() / 2 + message.length()))
        .isEqualTo(rest + message + message);
    makeUnreliable(ALWAYS, 0, 0, 0);
    ends.send(message);

    assertThat(ends.closeAndReceiveAll()).isEmpty();
  }

  @Test
  void pingsOfLabrysRaftAreNotDropped() throws IOException {
    Ends ends = open("labrys");
    makeUnreliable(ALWAYS, 0, 0, 0);

    ends.send("000000010000000004" + "000000010000000005");

    assertThat(ends.closeAndReceiveAll()).isEqualTo("000000010000000005");
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 5 * MILLI})
  void reorderedMessagesAllArriveWhole(long maxDelayNanos) throws IOException {
    Ends ends = open("length:1:big");
    List<String> sent = IntStream.range(0, 200).mapToObj("01%02x"::formatted).toList();
    makeUnreliable(0, 0, ALWAYS / 4, maxDelayNanos);

    ends.send(String.join("", sent));

    assertThat(List.of(ends.closeAndReceiveAll().split("(?<=\\G.{4})", 0)))
        .hasSameSizeAs(sent)
        .containsAll(sent)
        .isNotEqualTo(sent);
  }

  /// The first is malformed, the second never ends, and the third is too large.
  @ParameterizedTest
  @CsvSource({
    "length:2:big:-2, 0001, 9",
    "length:2:big, 0009, 1",
    "length:4:big, 00500000, 5242880"
  })
  void bytesThatAreNoMessageAreNotLost(String framing, String header, int bodyBytes)
      throws IOException {
    Ends ends = open(framing);
    String bytes = header + "61".repeat(bodyBytes);
    makeUnreliable(ALWAYS, 0, 0, 0);

    ends.send(bytes);

    assertThat(ends.receive(bytes.length() / 2).equals(bytes)).isTrue();
  }

  @Test
  void healingDeliversAnIncompleteMessage() throws IOException {
    Ends ends = open("lines");
    makeUnreliable(0, ALWAYS, 0, 0);
    ends.send("610a62");
    assertThat(ends.receive(4)).isEqualTo("610a610a");

    links.set(Map.of());
    ends.send("0a");

    assertThat(ends.closeAndReceiveAll()).isEqualTo("620a");
  }

  @Test
  void dataWaitsForTheInterceptorAndMarksItsLinkAsUsed() throws IOException {
    Ends ends = open("lines");
    List<DirectedLink> seen = new CopyOnWriteArrayList<>();
    links.intercept(seen::add);

    ends.send("61");
    ends.receive(1);

    assertThat(seen).containsExactly(DirectedLink.toNode(N1));
    assertThat(links.used()).contains(Set.of(DirectedLink.toNode(N1)));
  }

  @Test
  void closesAConnectionThatTheNodeRefuses() throws IOException {
    Address proxy =
        links.between(CLIENTS, N1, new Address(LOOPBACK, FreePorts.take(1).getFirst()), LOOPBACK);

    try (Socket client = new Socket(proxy.host(), proxy.port())) {
      assertThat(client.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void rejectsUnknownFraming() {
    assertThatThrownBy(() -> open("length:3:big")).hasMessageContaining("unknown framing");
  }
}
