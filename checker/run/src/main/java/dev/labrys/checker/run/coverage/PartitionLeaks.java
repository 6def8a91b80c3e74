package dev.labrys.checker.run.coverage;

import dev.labrys.history.Operation;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.OperationEffects;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunRecord;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Finds a real node that kept committing while it was cut off from all others. Traffic on a link
/// does not prove that Raft uses it: nodes may join through the proxies, and then exchange their
/// own addresses.
final class PartitionLeaks {
  /// The time within which a write shows in the status of the leader that has acknowledged it.
  private static final long STATUS_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

  /// Messages that a node had buffered before the cut can advance its commit index too, but
  /// briefly.
  private static final int MIN_ADVANCES = 5;

  private final RunRecord record;

  record Leak(String node, RecordedFault cut) {}

  PartitionLeaks(RunRecord record) {
    this.record = record;
  }

  Optional<Leak> find() {
    if (record.setup().has(Guarantee.EXACT_RECORD) || record.setup().nodes().size() == 1) {
      return Optional.empty();
    }
    // Of the faults that impair links, only cuts may depose a leader.
    return record.events().faults().stream()
        .filter(fault ->
            fault.has(FaultEffect.MAY_DEPOSE_LEADER)
                && !fault.isFailed()
                && !mayHaveSoleVoter(fault))
        .flatMap(cut ->
            record.setup().nodes().stream()
                .filter(node -> isIsolated(node, cut) && commitsNewEntries(node, cut))
                .map(node -> new Leak(node, cut)))
        .findFirst();
  }

  private boolean mayHaveSoleVoter(RecordedFault cut) {
    return record.events().faults().stream()
        .anyMatch(fault ->
            fault.has(FaultEffect.CHANGES_MEMBERSHIP) && fault.overlaps(0, cut.healingNanos()));
  }

  private boolean isIsolated(String node, RecordedFault cut) {
    return record.setup().nodes().stream()
        .filter(other -> !other.equals(node))
        .flatMap(other -> Stream.of(node + ">" + other, other + ">" + node))
        .allMatch(cut.fault().links()::contains);
  }

  /// Returns whether the commit index of `node` has passed a write that began during the cut.
  private boolean commitsNewEntries(String node, RecordedFault cut) {
    OptionalLong acknowledgedNanos =
        record.operations().stream()
            .filter(
                each -> each.callTime() > cut.activeNanos() && OperationEffects.changedState(each))
            .mapToLong(Operation::returnTime)
            .min();
    if (acknowledgedNanos.isEmpty()) {
      return false;
    }
    long writeIndexBound =
        commitIndexes(record.setup().nodes(), acknowledgedNanos.getAsLong() + STATUS_DELAY_NANOS)
            .reduce(-1L, Math::max);
    return commitIndexes(List.of(node), cut.healingNanos())
            .filter(index -> index > writeIndexBound)
            .distinct()
            .count()
        >= MIN_ADVANCES;
  }

  private Stream<Long> commitIndexes(List<String> nodes, long untilNanos) {
    return record.events().all(Entry.Polled.class).stream()
        .filter(poll -> poll.nanos() < untilNanos && nodes.contains(poll.entry().node()))
        .flatMap(poll -> poll.entry().status().stream())
        .map(status -> status.log().committed());
  }
}
