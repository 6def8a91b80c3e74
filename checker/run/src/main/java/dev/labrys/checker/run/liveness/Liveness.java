package dev.labrys.checker.run.liveness;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecord;
import java.util.ArrayList;
import java.util.List;

/// Checks that a cluster makes progress whenever nothing prevents it. It has one recovery bound of
/// [stall-free time][HostStalls] for each of these:
///
/// - to serve writes and reads again ([Recovery]);
/// - to bring all running nodes up to date ([Replication]);
/// - to complete an admin operation ([AdminFailures]);
/// - to answer each request, if it promises to ([UnansweredRequests]).
///
/// [QuietPeriod] keeps a run going until its record decides this. A healthy cluster must also keep
/// its leader ([LeaderStability]).
public final class Liveness {
  private Liveness() {}

  public static List<CheckResult> check(RunRecord record) {
    RunEvents events = record.events();
    Availability availability = Availability.of(record.history().whole());
    HostStalls stalls = new HostStalls(events);
    Replication replication = new Replication(events);
    // The audit's transfers of the leadership would hide a leader that is stuck.
    events.all().stream()
        .takeWhile(
            timed -> !timed.entry().equals(new Entry.PhaseStarted(Entry.Phase.REPLICA_AUDIT)))
        .forEach(replication::accept);
    List<CheckResult> results =
        new ArrayList<>(new AdminFailures(events, availability, stalls).checkResults());
    results.add(
        new Recovery(
                availability,
                events,
                stalls,
                replication,
                new UnusableReplies(record),
                record.history().contactedNodes())
            .check());
    replication.check(stalls).ifPresent(results::add);
    boolean hasRecovered =
        !availability.isReadOnly(events.endNanos())
            && results.stream()
                .map(CheckResult::status)
                .allMatch(status -> status == Status.VALID || status == Status.VACUOUS);
    // Unless the cluster has recovered, pending requests and elections may be mere symptoms.
    if (hasRecovered) {
      UnansweredRequests.check(events).ifPresent(results::add);
      new LeaderStability(events).check().ifPresent(results::add);
    }
    return results;
  }
}
