package dev.labrys.simulator;

import static dev.labrys.simulator.ScriptedSystem.MILLI;
import static dev.labrys.simulator.ScriptedSystem.SECOND;
import static dev.labrys.simulator.ScriptedSystem.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeId;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SimNetworkTest {
  private static final List<String> TEXTS =
      IntStream.range(0, 200).mapToObj(Integer::toString).toList();

  private final ScriptedSystem system = new ScriptedSystem(1);

  private void setLink(LinkState state) {
    system.cluster.network(
        Map.of(DirectedLink.between(NodeId.numbered(1), NodeId.numbered(2)), state));
  }

  private List<String> sendAll() {
    TEXTS.forEach(text -> system.emit(1, send(2, text)));
    system.run(SECOND);
    return system.messages();
  }

  @Test
  void healthyLinkDeliversEveryMessageOnceAndInOrder() {
    assertThat(sendAll()).isEqualTo(TEXTS);
  }

  @Test
  void slowLinkKeepsTheOrder() {
    setLink(new LinkState.Delayed(100 * MILLI, 50 * MILLI));

    assertThat(sendAll()).isEqualTo(TEXTS);
    assertThat(system.received(Input.Message.class))
        .allSatisfy(each -> assertThat(each.nanos()).isBetween(50 * MILLI, 150 * MILLI));
  }

  @Test
  void unreliableLinkDropsMessages() {
    setLink(new LinkState.Unreliable(new LinkState.Chances(500_000, 0, 0), 0, 0));

    assertThat(sendAll()).hasSizeBetween(70, 130).doesNotHaveDuplicates();
  }

  @Test
  void unreliableLinkDuplicatesMessages() {
    setLink(new LinkState.Unreliable(new LinkState.Chances(0, 500_000, 0), 0, 0));

    assertThat(sendAll()).hasSizeBetween(270, 330).containsAll(TEXTS);
  }

  @Test
  void unreliableLinkReordersMessages() {
    setLink(new LinkState.Unreliable(new LinkState.Chances(0, 0, 500_000), 0, 0));

    assertThat(sendAll()).isNotEqualTo(TEXTS).containsExactlyInAnyOrderElementsOf(TEXTS);
    assertThat(system.received(Input.Message.class).getLast().nanos()).isGreaterThan(10 * MILLI);
  }

  @Test
  void cutDropsMessagesInOneDirectionIncludingThoseInFlight() {
    system.emit(1, send(2, "in flight"));
    setLink(LinkState.Blocked.HELD);
    system.emit(1, send(2, "cut"));
    system.emit(2, send(1, "reverse"));
    system.run(SECOND);
    system.cluster.network(Map.of());
    system.emit(1, send(2, "healed"));
    system.run(SECOND);

    assertThat(system.messages()).containsExactly("reverse", "healed");
  }

  @Test
  void killBreaksTheReceiversConnections() {
    system.emit(1, send(2, "before the kill"));
    system.node(2).kill();
    system.emit(1, send(2, "while down"));
    system.node(2).start();
    system.emit(1, send(2, "after the restart"));
    system.run(SECOND);

    assertThat(system.messages()).containsExactly("after the restart");
  }

  @Test
  void messageToAnUnknownNodeIsAnAdapterError() {
    assertThatThrownBy(() -> system.emit(1, send(4, ""))).isInstanceOf(AdapterException.class);
  }

  private void sendVia(long connection, String text) {
    system.emit(1, new Output.Via(connection), send(2, text));
  }

  private List<Input> closed() {
    return system.received(Input.Closed.class).stream()
        .map(ScriptedSystem.Received::input)
        .toList();
  }

  @Test
  void connectionHidesReorderingAndDuplicates() {
    setLink(new LinkState.Unreliable(new LinkState.Chances(0, 500_000, 500_000), 0, 0));
    TEXTS.forEach(text -> sendVia(7, text));
    system.emit(1, new Output.Close(7));
    system.run(SECOND);

    assertThat(system.messages()).isEqualTo(TEXTS);
    assertThat(closed()).containsExactly(new Input.Closed(7, true));
  }

  @Test
  void connectionBreaksAtTheFirstLostMessage() {
    setLink(new LinkState.Unreliable(new LinkState.Chances(30_000, 0, 500_000), 0, 0));
    TEXTS.forEach(text -> sendVia(7, text));
    system.emit(1, new Output.Close(7));
    system.run(SECOND);

    assertThat(system.messages())
        .hasSizeBetween(1, 199)
        .isEqualTo(TEXTS.subList(0, system.messages().size()));
    assertThat(closed()).containsExactly(new Input.Closed(7, false));
  }

  @Test
  void connectionDoesNotOutliveItsReceiver() {
    sendVia(7, "first");
    system.run(SECOND);
    system.node(2).restart();
    sendVia(7, "old");
    sendVia(8, "new");
    system.run(SECOND);

    assertThat(system.messages()).containsExactly("first", "new");
    assertThat(closed()).containsExactly(new Input.Closed(7, false));
  }

  @Test
  void stoppedNodeRefusesConnectionsAtOnce() {
    system.node(2).kill();
    sendVia(7, "refused");
    system.run(3 * MILLI);

    assertThat(closed()).containsExactly(new Input.Closed(7, false));
  }
}
