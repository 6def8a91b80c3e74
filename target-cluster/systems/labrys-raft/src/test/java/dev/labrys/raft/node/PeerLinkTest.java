package dev.labrys.raft.node;

import dev.labrys.raft.ServerId;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests peer connections under silent network failures.
///
/// In a cluster of two, every commit needs a message from n1 to n2, whichever is the leader: either
/// entries or their acknowledgment.
final class PeerLinkTest {
  private static final ServerId N1 = new ServerId(1);
  private static final ServerId N2 = new ServerId(2);

  @TempDir private Path folder;

  @Test
  void messagesFlowDespiteACutReturnPathOrADeadConnection() throws IOException {
    try (TestNodes nodes = TestNodes.started(folder, 2);
        Relay relay = new Relay(nodes.node(N2).peerAddress())) {
      nodes.node(N1).connect(N2, relay.address());
      nodes.put("x", 1);

      relay.hold(Relay.Direction.BACK);
      int before = relay.connections();
      Await.until("n1 reconnects", () -> relay.connections() > before);
      nodes.put("x", 1);

      relay.swallow();
      nodes.put("x", 1);
    }
  }
}
