package dev.labrys.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LinkStateTest {
  private static final NodeId N1 = NodeId.numbered(1);

  @Test
  void formatsAsArrow() {
    assertThat(DirectedLink.between(N1, NodeId.numbered(2))).hasToString("n1>n2");
    assertThat(DirectedLink.toNode(N1)).hasToString("clients>n1");
    assertThat(DirectedLink.toClients(N1)).hasToString("n1>clients");
  }

  @Test
  void rejectsSelfLink() {
    assertThatIllegalArgumentException().isThrownBy(() -> DirectedLink.between(N1, N1));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new DirectedLink(new Party.Clients(), new Party.Clients()));
  }

  @Test
  void mostSevereStateWins() {
    LinkState late = new LinkState.Delayed(5, 1);

    assertThat(late.and(new LinkState.Delayed(7, 0))).isEqualTo(new LinkState.Delayed(12, 1));
    assertThat(late.and(LinkState.Blocked.HELD)).isEqualTo(LinkState.Blocked.HELD);
    assertThat(LinkState.Blocked.HELD.and(late)).isEqualTo(LinkState.Blocked.HELD);
  }

  @Test
  void delaysAddUpButProbabilitiesDoNot() {
    LinkState one = new LinkState.Unreliable(new LinkState.Chances(7, 2, 0), 5, 9);
    LinkState other = new LinkState.Unreliable(new LinkState.Chances(3, 4, 1), 0, 2);
    LinkState late = new LinkState.Delayed(10, 1);

    assertThat(one.and(other))
        .isEqualTo(other.and(one))
        .isEqualTo(new LinkState.Unreliable(new LinkState.Chances(7, 4, 1), 5, 11));
    assertThat(one.and(late))
        .isEqualTo(late.and(one))
        .isEqualTo(new LinkState.Unreliable(new LinkState.Chances(7, 2, 0), 14, 20));
    assertThat(one.and(LinkState.Blocked.HELD))
        .isEqualTo(LinkState.Blocked.HELD.and(one))
        .isEqualTo(LinkState.Blocked.HELD);
  }

  @Test
  void higherPacketLossWins() {
    LinkState one = new LinkState.Lossy(300, 0, 0);
    LinkState other = new LinkState.Lossy(200, 10, 2);
    LinkState late = new LinkState.Delayed(5, 1);

    assertThat(one.and(other)).isEqualTo(other.and(one)).isEqualTo(new LinkState.Lossy(300, 10, 2));
    assertThat(other.and(late))
        .isEqualTo(late.and(other))
        .isEqualTo(new LinkState.Lossy(200, 15, 3));
    assertThat(one.and(LinkState.Blocked.HELD))
        .isEqualTo(LinkState.Blocked.HELD.and(one))
        .isEqualTo(LinkState.Blocked.HELD);
  }

  @Test
  void messageLossOverridesPacketLoss() {
    LinkState.Chances chances = new LinkState.Chances(7, 2, 0);
    LinkState messages = new LinkState.Unreliable(chances, 5, 9);
    LinkState packets = new LinkState.Lossy(300, 10, 2);

    assertThat(messages.and(packets))
        .isEqualTo(packets.and(messages))
        .isEqualTo(new LinkState.Unreliable(chances, 13, 21));
  }

  @Test
  void lowerBandwidthWinsAndKeepsOtherEffects() {
    LinkState slow = new LinkState.Throttled(100, Optional.empty());
    LinkState late = new LinkState.Delayed(5, 1);
    LinkState fastButLate = late.and(new LinkState.Throttled(200, Optional.empty()));

    assertThat(slow.and(fastButLate))
        .isEqualTo(fastButLate.and(slow))
        .isEqualTo(new LinkState.Throttled(100, Optional.of(late)));
    assertThat(slow.and(LinkState.Blocked.HELD)).isEqualTo(LinkState.Blocked.HELD);
  }

  @Test
  void validatesPacketLossRate() {
    assertThatIllegalArgumentException().isThrownBy(() -> new LinkState.Lossy(0, 0, 0));
    assertThatIllegalArgumentException().isThrownBy(() -> new LinkState.Lossy(1_000_001, 0, 0));
    assertThatIllegalArgumentException().isThrownBy(() -> new LinkState.Lossy(1, 2, 3));
  }

  @Test
  void validatesProbabilities() {
    assertThatIllegalArgumentException().isThrownBy(() -> new LinkState.Chances(1_000_001, 0, 0));
    assertThatIllegalArgumentException().isThrownBy(() -> new LinkState.Chances(0, 0, -1));
    LinkState.Chances none = new LinkState.Chances(0, 0, 0);
    assertThatIllegalArgumentException().isThrownBy(() -> new LinkState.Unreliable(none, 3, 2));
  }

  @Test
  void requiresPositiveDelayAndBoundedJitter() {
    assertThatIllegalArgumentException().isThrownBy(() -> new LinkState.Delayed(0, 0));
    assertThatIllegalArgumentException().isThrownBy(() -> new LinkState.Delayed(5, 6));
    assertThatIllegalArgumentException().isThrownBy(() -> new LinkState.Delayed(5, -1));
  }
}
