package jgroupsbugs;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.logging.LogManager;
import org.jgroups.JChannel;
import org.jgroups.protocols.DROP;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.InMemoryLog;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.util.CounterStateMachine;
import org.jgroups.util.Util;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/// Like [BugsTest], but with three nodes in one process.
final class ClusterTest {
  private final List<JChannel> channels = new ArrayList<>();

  /// The script `verify` recognizes a passed test only if it has no output.
  @BeforeAll
  static void silence() {
    LogManager.getLogManager().reset();
  }

  @AfterEach
  void close() {
    channels.forEach(JChannel::close);
    InMemoryLog.logs.clear();
  }

  private RAFT start(String id) throws Exception {
    RAFT raft = new RAFT().raftId(id).members(List.of("n1", "n2", "n3")).resendInterval(50);
    raft.logClass(InMemoryLog.class.getName()).stateMachine(new CounterStateMachine());
    JChannel channel =
        new JChannel(
            new SHARED_LOOPBACK(),
            new SHARED_LOOPBACK_PING(),
            new NAKACK2(),
            new UNICAST3(),
            new GMS().setJoinTimeout(500).printLocalAddress(false),
            new ELECTION().voteTimeout(100),
            new DROP(),
            raft);
    channels.add(channel);
    channel.name(id).connect("test");
    return raft;
  }

  private static void await(BooleanSupplier condition) throws Exception {
    Util.waitUntil(30_000, 10, condition);
  }

  /// See docs/findings/jgroups-raft/readded-voter.md.
  @Nested
  final class ReaddedVoter {
    @Test
    void bug() throws Exception {
      readdAndRemoveLeader(false);
    }

    @Test
    void control() throws Exception {
      readdAndRemoveLeader(true);
    }

    private void readdAndRemoveLeader(boolean learnsOfAddition) throws Exception {
      RAFT n3 = start("n3");
      RAFT n1 = start("n1");
      await(n3::isLeader);
      RAFT n2 = start("n2");
      n3.removeServer("n2").get(30, SECONDS);
      await(() -> n2.commitIndex() == 1 && n3.commitIndex() == 1);

      // n2 has the whole log. Then it misses the leader's appends, but no message of an election.
      if (learnsOfAddition) {
        n3.addServer("n2").get(30, SECONDS);
        await(() -> n2.commitIndex() == 2);
      }
      DROP network = n2.getProtocolStack().findProtocol(DROP.class);
      network.addUpFilter(message -> true);
      if (!learnsOfAddition) {
        n3.addServer("n2").get(30, SECONDS);
      }
      long term = n3.currentTerm();
      n3.removeServer("n3");
      await(() -> n3.commitIndex() == 3 && n2.currentTerm() > term);
      network.clearUpFilters();
      assertEquals(List.of("n1", "n2"), n3.members());

      BooleanSupplier hasLeader = () -> n1.isLeader() || n2.isLeader();
      await(() -> hasLeader.getAsBoolean() || n2.currentTerm() > term + 50);
      channels.forEach(channel -> assertEquals(3, channel.view().size()));
      assertTrue(hasLeader.getAsBoolean(), "BUG: no leader, and n2's members are " + n2.members());
    }
  }
}
