package dev.labrys.harness.explain.stall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.NodeId;
import dev.labrys.harness.report.RunReport;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.Timed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/// The nodes report only their commit index. n1 stalls from 10 to 20, and clients return at 100.
final class StallOutcomeTest {
  private static final NodeId N1 = NodeId.numbered(1);
  private static final NodeId N2 = NodeId.numbered(2);
  private static final List<NodeId> NODES = List.of(N1, N2, NodeId.numbered(3));

  private final List<Timed<Entry.Polled>> polls = new ArrayList<>();

  @Test
  void detectsAnEntryThatOnlyTheOldLeaderKnowsToBeCommitted() {
    poll(0, N1, 1, 5, 4, 4);
    poll(30, N2, 2, 5, 4, 4);
    poll(103, N2, 2, 6, 6, 6);

    assertThat(outcome()).isEqualTo(new StallOutcome.Stalled(N2, 2, 5, 80, OptionalLong.of(3)));
  }

  @Test
  void detectsALeaderThatCommitsWithoutClients() {
    poll(0, N1, 1, 5, 4, 4);
    poll(15, N2, 2, 5, 6, 6);
    poll(30, N2, 2, 6, 6, 6);

    assertThat(outcome()).isEqualTo(new StallOutcome.Committed(N2, 2, 10));
  }

  @Test
  void doesNotBlameAnIdleLeaderForAnEntryThatItHasJustAppended() {
    poll(0, N1, 1, 5, 4, 4);
    poll(15, N2, 2, 5, 6, 6);
    poll(30, N2, 2, 6, 6, 6);
    poll(50, N2, 2, 7, 7, 7);
    poll(99, N2, 2, 7, 7, 8);

    assertThat(outcome()).isEqualTo(new StallOutcome.Committed(N2, 2, 10));
  }

  @Test
  void doesNotCreditACommitThatAForwardedCommandMayHaveCaused() {
    poll(0, N1, 1, 5, 4, 4);
    poll(15, N2, 2, 5, 4, 4);
    poll(30, N2, 2, 6, 6, 6);

    assertThat(outcome()).isInstanceOf(StallOutcome.Untested.class);
  }

  @Test
  void doesNotCreditALeaderThatHadNothingToCommit() {
    poll(0, N1, 1, 4, 4, 4);
    poll(30, N2, 2, 4, 4, 4);

    assertThat(outcome()).isInstanceOf(StallOutcome.Untested.class);
  }

  @Test
  void doesNotBlameALeaderThatWasJustElected() {
    poll(0, N1, 1, 5, 4, 4);
    poll(99, N2, 2, 5, 4, 4);

    assertThat(outcome()).isInstanceOf(StallOutcome.Untested.class);
  }

  @Test
  void requiresIndexes() {
    poll(0, N1, 1, -1, -1, -1);
    poll(30, N2, 2, -1, -1, -1);

    assertThat(outcome()).isInstanceOf(StallOutcome.Untested.class);
  }

  private void poll(long nanos, NodeId leader, long term, long... committed) {
    for (int i = 0; i < NODES.size(); i++) {
      NodeStatus status = new NodeStatus(NODES.get(i).equals(leader), term, committed[i]);
      polls.add(
          new Timed<>(
              nanos,
              new Entry.Polled(NODES.get(i).name(), NodeState.RUNNING, Optional.of(status))));
    }
  }

  private StallOutcome outcome() {
    return StallOutcome.of(new StallTimeline(NODES, List.of(fault(20), fault(100)), polls));
  }

  private static RunReport.Fault fault(long end) {
    return new RunReport.Fault("", "", 10, 10, end, end, RunReport.FaultOutcome.HEALED, "");
  }
}
