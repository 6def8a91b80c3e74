package dev.labrys.raft.node;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests peer connections under silent network failures.
///
/// In a cluster of two, every commit needs a message from n1 to n2, whichever is the leader: either
/// entries or their acknowledgment.
@Tag("night-clusters")
final class PeerLinkTest {
  @TempDir private Path folder;

  @Test
  void messagesFlowDespiteACutReturnPathOrADeadConnection() throws IOException {
    try (TestNodes nodes = new TestNodes(folder, 2);
        Relay relay = new Relay(nodes.peerPort(2))) {
      nodes.route(1, 2, relay.address());
      nodes.start(2);
      nodes.start(1);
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
