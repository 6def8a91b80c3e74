package dev.labrys.nemesis.links;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.OwnerTag;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests links between two nodes and their clients with real traffic, through any kind of proxy.
abstract class LinksContract {
  static final NodeId N1 = NodeId.numbered(1);
  static final NodeId N2 = NodeId.numbered(2);
  static final Party CLIENTS = new Party.Clients();
  static final String LOOPBACK = "127.0.0.1";
  static final long MILLI = 1_000_000;

  final String run = OwnerTag.next().text();
  final List<AutoCloseable> open = new ArrayList<>();

  Links links;

  abstract Links connect(String run) throws IOException;

  void stopServer() {}

  @BeforeEach
  void start() throws IOException {
    links = connect(run);
  }

  @AfterEach
  void end() throws Exception {
    try {
      for (AutoCloseable each : open) {
        each.close();
      }
      links.close();
    } finally {
      stopServer();
    }
  }

  /// Opens a connection from `from` to `to`.
  TestConnection connection(Party from, NodeId to) throws IOException {
    TestConnection connection =
        TestConnection.through(upstream -> links.between(from, to, upstream, LOOPBACK));
    open.add(connection);
    return connection;
  }

  @Test
  void healthyLinksPassData() throws IOException {
    TestConnection connection = connection(CLIENTS, N1);

    links.set(Map.of());

    connection.up().passes();
    connection.down().passes();
  }

  @Test
  void cutIsDirectedRegardlessOfWhichSideConnected() throws IOException {
    TestConnection opened = connection(new Party.Member(N1), N2);
    TestConnection accepted = connection(new Party.Member(N2), N1);

    links.set(Map.of(DirectedLink.between(N1, N2), LinkState.Blocked.HELD));

    opened.down().passes();
    accepted.up().passes();
    opened.up().isHeldWhile(opened.down()::passes);
    accepted.down().isHeldWhile(accepted.up()::passes);

    links.set(Map.of());

    opened.up().deliversHeldData();
    accepted.down().deliversHeldData();
    opened.up().passes();
  }

  @Test
  void closedLinkLosesItsHeldDataAndWorksAgainAfterHealing() throws IOException {
    TestConnection connection = connection(new Party.Member(N1), N2);
    TestConnection other = connection(CLIENTS, N2);
    links.set(Map.of(DirectedLink.between(N1, N2), LinkState.Blocked.HELD));
    connection.up().isHeldWhile(other.up()::passes);

    links.set(
        Map.of(
            DirectedLink.between(N1, N2),
            LinkState.Blocked.CLOSED,
            DirectedLink.between(N2, N1),
            LinkState.Blocked.CLOSED));

    assertThat(connection.isClosedAtBothEnds()).isTrue();
    other.up().passes();

    links.set(Map.of());

    try (TestConnection next = connection.again()) {
      next.up().passes();
      next.down().passes();
    }
  }

  @Test
  void doesNotAffectOtherLinks() throws IOException {
    TestConnection cut = connection(CLIENTS, N1);
    TestConnection other = connection(CLIENTS, N2);

    links.set(
        Map.of(
            DirectedLink.toNode(N1),
            LinkState.Blocked.HELD,
            DirectedLink.toClients(N1),
            LinkState.Blocked.HELD));

    cut.up().isHeldWhile(other.up()::passes);
    cut.down().isHeldWhile(other.down()::passes);
  }

  @Test
  void delayedDataDoesNotArriveEarly() throws IOException {
    TestConnection connection = connection(CLIENTS, N1);

    links.set(Map.of(DirectedLink.toNode(N1), new LinkState.Delayed(150 * MILLI, 50 * MILLI)));

    assertThat(connection.up().nanosToPass()).isGreaterThanOrEqualTo(100 * MILLI);
    links.set(Map.of());
    connection.up().passes();
  }

  @Test
  void throttledDataArrivesLateButIntact() throws IOException {
    TestConnection connection = connection(CLIENTS, N1);

    links.set(Map.of(DirectedLink.toNode(N1), new LinkState.Throttled(500_000, Optional.empty())));

    assertThat(connection.up().nanosToPass(250_000)).isGreaterThanOrEqualTo(400 * MILLI);
    links.set(Map.of());
    connection.up().passes();
  }

  @Test
  @Timeout(120)
  void healingReleasesThrottledData() throws IOException {
    TestConnection connection = connection(CLIENTS, N1);
    links.set(Map.of(DirectedLink.toNode(N1), new LinkState.Throttled(1, Optional.empty())));
    for (int i = 0; i < 1_000; i++) {
      connection.up().send();
    }
    connection.down().passes();

    links.set(Map.of());

    connection.up().deliversHeldData();
  }

  @Test
  void delayIsDirectedRegardlessOfWhichSideConnected() throws IOException {
    TestConnection opened = connection(new Party.Member(N1), N2);
    TestConnection accepted = connection(new Party.Member(N2), N1);

    links.set(Map.of(DirectedLink.between(N1, N2), new LinkState.Delayed(60_000 * MILLI, 0)));

    opened.up().isHeldWhile(opened.down()::passes);
    accepted.down().isHeldWhile(accepted.up()::passes);
  }

  @Test
  void noSequenceOfStatesLosesData() throws IOException {
    TestConnection connection = connection(CLIENTS, N1);
    LinkState soon = new LinkState.Delayed(5 * MILLI, 0);
    LinkState slow = new LinkState.Throttled(10_000, Optional.of(soon));
    LinkState later = new LinkState.Delayed(20 * MILLI, 10 * MILLI);

    for (LinkState linkState :
        List.of(
            soon,
            later,
            slow,
            LinkState.Blocked.HELD,
            slow,
            soon,
            LinkState.Blocked.HELD,
            later,
            soon)) {
      links.set(Map.of(DirectedLink.toNode(N1), linkState));
      connection.up().send();
    }
    links.set(Map.of());

    connection.up().deliversHeldData();
    connection.up().passes();
  }

  @Test
  void delayedDataSurvivesACut() throws IOException {
    TestConnection connection = connection(CLIENTS, N1);
    LinkState late = new LinkState.Delayed(300 * MILLI, 0);
    for (LinkState after : List.of(late, new LinkState.Delayed(MILLI, 0))) {
      links.set(Map.of(DirectedLink.toNode(N1), late));
      for (int i = 0; i < 30; i++) {
        connection.up().send();
        connection.down().passes();
      }

      links.set(Map.of(DirectedLink.toNode(N1), LinkState.Blocked.HELD));
      links.set(Map.of(DirectedLink.toNode(N1), after));

      connection.up().deliversHeldData();
    }
  }

  /// Shopify's server wakes each held connection every 100 ms, and can crash if that coincides with
  /// an update.
  @Test
  void healsManyHeldConnections() throws IOException {
    List<TestConnection> connections = new ArrayList<>(List.of(connection(CLIENTS, N1)));
    while (connections.size() < 100) {
      connections.add(connections.getFirst().again());
      open.add(connections.getLast());
    }
    for (int round = 0; round < 10; round++) {
      links.set(Map.of(DirectedLink.toNode(N1), LinkState.Blocked.HELD));
      for (TestConnection connection : connections) {
        connection.up().send();
        // Spread the wake-ups over the whole period.
        Await.sleep(Duration.ofMillis(1));
      }

      links.set(Map.of());

      for (TestConnection connection : connections) {
        connection.up().deliversHeldData();
      }
    }
  }

  @Test
  void peerThatDiesBehindCutDoesNotBlockHealing() throws IOException {
    TestConnection connection = connection(CLIENTS, N1);
    TestConnection listener = connection(CLIENTS, N2);
    links.set(
        Map.of(
            DirectedLink.toNode(N1),
            LinkState.Blocked.HELD,
            DirectedLink.toClients(N1),
            LinkState.Blocked.HELD));
    for (int i = 0; i < 10; i++) {
      connection.up().send();
      listener.down().passes();
    }
    connection.closeAccepter();

    links.set(Map.of());

    try (TestConnection next = connection.again()) {
      next.up().passes();
    }
  }

  @Test
  void stalledReaderDoesNotBlockUpdates() throws IOException {
    TestConnection connection = connection(CLIENTS, N1);
    connection.up().fill();

    links.set(Map.of(DirectedLink.toNode(N1), LinkState.Blocked.HELD));
    links.set(Map.of());

    try (TestConnection next = connection.again()) {
      next.up().passes();
    }
  }

  @Test
  void linkKeepsItsAddress() throws IOException {
    Address upstream = new Address(LOOPBACK, 9);

    assertThat(links.between(CLIENTS, N1, upstream, LOOPBACK))
        .isEqualTo(links.between(CLIENTS, N1, upstream, LOOPBACK))
        .isNotEqualTo(links.between(CLIENTS, N2, upstream, LOOPBACK))
        .isNotEqualTo(links.between(CLIENTS, N1, new Address(LOOPBACK, 10), LOOPBACK));
  }
}
