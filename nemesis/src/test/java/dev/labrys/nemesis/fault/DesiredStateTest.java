package dev.labrys.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.WallClock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class DesiredStateTest {
  private static final NodeId N1 = NodeId.numbered(1);
  private static final NodeId N2 = NodeId.numbered(2);
  private static final NodeId N3 = NodeId.numbered(3);
  private static final List<NodeId> NODES = List.of(N1, N2, N3);

  private static DesiredState desired(String... faults) {
    return DesiredState.of(NODES, Arrays.stream(faults).map(Fault::parse).toList());
  }

  private static DesiredState.ProcessState process(NodeId node, String... faults) {
    return node(node, desired(faults)).process();
  }

  private static DesiredState.DesiredNode node(NodeId node, DesiredState desired) {
    return Objects.requireNonNull(desired.nodes().get(node));
  }

  @Test
  void isHealthyWithoutFaults() {
    assertThat(desired().links()).isEmpty();
    assertThat(desired().nodes())
        .containsOnlyKeys(N1, N2, N3)
        .allSatisfy((_, state) -> assertThat(state).isEqualTo(DesiredState.DesiredNode.DEFAULT));
  }

  @Test
  void mostSevereProcessStateWins() {
    assertThat(process(N1, "pause:target=n1")).isEqualTo(DesiredState.ProcessState.PAUSED);
    assertThat(process(N1, "pause:target=n1+n2", "kill:target=n1"))
        .isEqualTo(DesiredState.ProcessState.KILLED);
    assertThat(process(N2, "pause:target=n1+n2", "kill:target=n1"))
        .isEqualTo(DesiredState.ProcessState.PAUSED);
    assertThat(process(N3, "power-loss:target=n3", "pause:target=n3"))
        .isEqualTo(DesiredState.ProcessState.POWERED_OFF);
  }

  @Test
  void countsUnaffectedNodes() {
    assertThat(desired().untouched(NODES)).isEqualTo(3);
    assertThat(desired("pause:target=n1").untouched(NODES)).isEqualTo(2);
    assertThat(desired("isolate:target=n1").untouched(NODES)).isEqualTo(2);
    assertThat(desired("isolate:target=n1", "kill:target=n1").untouched(NODES)).isEqualTo(2);
    assertThat(desired("isolate:target=n1", "kill:target=n2").untouched(NODES)).isEqualTo(1);
  }

  @Test
  void isIndependentOfFaultOrder() {
    assertThat(
            desired("kill:target=n1", "latency:target=n2,delay=5ms,jitter=0s", "cut:links=n2>n1"))
        .isEqualTo(
            desired("cut:links=n2>n1", "kill:target=n1", "latency:target=n2,delay=5ms,jitter=0s"));
  }

  @Test
  void dropsMessagesOfTarget() {
    LinkState.Unreliable state =
        new LinkState.Unreliable(new LinkState.Chances(100_000, 50_000, 0), 5_000_000, 31_000_000);

    assertThat(
            desired(
                    "unreliable:target=n1,drop=10%,duplicate=5%,reorder=0%,delay=0s..26ms",
                    "latency:target=n1,delay=5ms,jitter=0s")
                .links())
        .isEqualTo(
            Map.of(DirectedLink.between(N1, N2), state, DirectedLink.between(N1, N3), state));
  }

  @Test
  void dropsPacketsOfTarget() {
    LinkState some = new LinkState.Lossy(200_000, 0, 0);
    LinkState more = new LinkState.Lossy(500_000, 5_000_000, 1_000_000);

    assertThat(
            desired(
                    "lose-packets:target=n1+n2,drop=20%",
                    "lose-packets:target=n1,drop=50%", "latency:target=n1,delay=5ms,jitter=1ms")
                .links())
        .isEqualTo(
            Map.of(
                DirectedLink.between(N1, N2), more,
                DirectedLink.between(N1, N3), more,
                DirectedLink.between(N2, N1), some,
                DirectedLink.between(N2, N3), some));
  }

  @Test
  void isolationIsDirectional() {
    assertThat(desired("isolate:target=n1,direction=inbound").links().keySet())
        .containsExactlyInAnyOrder(DirectedLink.between(N2, N1), DirectedLink.between(N3, N1));
    assertThat(desired("isolate:target=n1,direction=outbound").links().keySet())
        .containsExactlyInAnyOrder(DirectedLink.between(N1, N2), DirectedLink.between(N1, N3));
    assertThat(desired("isolate:target=n1+n2,direction=both").links().keySet())
        .containsExactlyInAnyOrder(
            DirectedLink.between(N1, N3),
            DirectedLink.between(N3, N1),
            DirectedLink.between(N2, N3),
            DirectedLink.between(N3, N2));
  }

  @Test
  void delaysAddUpAndCutOverridesThem() {
    String slow = "latency:target=n1,delay=5ms,jitter=1ms";

    assertThat(desired(slow, slow, "cut:links=n1>n2").links())
        .isEqualTo(
            Map.of(
                DirectedLink.between(N1, N2),
                LinkState.Blocked.HELD,
                DirectedLink.between(N1, N3),
                new LinkState.Delayed(10_000_000, 2_000_000)));
  }

  @Test
  void clientsAreCutOffBothWays() {
    assertThat(desired("cut-clients:target=n2").links())
        .isEqualTo(
            Map.of(
                DirectedLink.toNode(N2),
                LinkState.Blocked.HELD,
                DirectedLink.toClients(N2),
                LinkState.Blocked.HELD));
  }

  @Test
  void nodeConditionsAreCombined() {
    DesiredState desired =
        desired(
            "clock-jump:target=n1,offset=5s",
            "clock-jump:target=n1,offset=-2s",
            "disk-full:target=n1");

    assertThat(node(N1, desired).conditions())
        .isEqualTo(
            NodeConditions.DEFAULT
                .with(WallClock.ahead(3_000_000_000L))
                .with(NodeConditions.Disk.FULL));
    assertThat(desired.nodes().get(N2)).isEqualTo(DesiredState.DesiredNode.DEFAULT);
  }

  @Test
  void mostSevereDiskFaultWinsAndDelaysAddUp() {
    DesiredState desired =
        desired(
            "disk-stall:target=n1",
            "disk-error:target=n1",
            "disk-full:target=n1",
            "disk-slow:target=n1,delay=2ms",
            "disk-slow:target=n1,delay=1ms");

    assertThat(node(N1, desired).conditions())
        .isEqualTo(
            NodeConditions.DEFAULT.with(NodeConditions.Disk.FAILING).withSyncDelay(3_000_000));
  }

  @Test
  void rejectsUnknownNodes() {
    assertThatIllegalArgumentException().isThrownBy(() -> desired("kill:target=leader"));
    assertThatIllegalArgumentException().isThrownBy(() -> desired("split:layout=halves"));
  }
}
