package dev.labrys.checker.run.audit;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.consistency.LostWrite;
import dev.labrys.checker.run.consistency.LostWriteFinder;
import dev.labrys.checker.run.excuse.FailureExcuses;
import dev.labrys.checker.run.liveness.ClusterHealth;
import dev.labrys.checker.run.liveness.UnusableReplies;
import dev.labrys.history.Interval;
import dev.labrys.history.Operation;
import dev.labrys.history.record.AuditStep;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.NodePeriod;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.ReplicaHash;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.Timed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the audit shows about each replica: how far it was audited, and whether it is stuck or has
/// diverged.
public final class ReplicaAuditCheck {

  private final RunRecord record;
  private final RunEvents events;
  private final FailureExcuses excuses;
  private final UnusableReplies replies;
  private final List<Entry.Hashed> hashes;

  /// How far a replica was audited.
  ///
  /// @param isComplete whether the audit did all that the system and the faults allow
  record Extent(boolean isComplete, String text) {}

  ReplicaAuditCheck(RunRecord record) {
    this.record = record;
    this.events = record.events();
    this.excuses = new FailureExcuses(events);
    this.replies = new UnusableReplies(record);
    this.hashes = events.entries(Entry.Hashed.class);
  }

  /// Returns whether `node` is at fault if it fails a [probe][AuditStep#PROBE]. The followers of
  /// some systems refuse all reads. So either two nodes, and thus a follower, must have passed
  /// their last probes, or one has and `node` has also stopped reporting its status.
  public static boolean mustPassProbe(RunEvents events, String node) {
    Map<String, Boolean> hasPassed = new HashMap<>();
    events.entries(Entry.Audited.class).stream()
        .filter(step -> step.step() == AuditStep.PROBE)
        .forEach(step -> hasPassed.put(step.node(), step.failed() == 0));
    boolean isSilent =
        events.hasReportedStatus(node)
            && events.current(node).filter(NodePeriod::hasStatus).isEmpty();
    return Collections.frequency(hasPassed.values(), true) >= (isSilent ? 1 : 2);
  }

  /// Returns the ways in which the replica of `node` was audited.
  List<String> methods(String node) {
    List<String> methods = new ArrayList<>();
    if (hasPassed(node, AuditStep.LOCAL)) {
      methods.add("read locally");
    }
    if (hasPassed(node, AuditStep.LEADER)) {
      methods.add("read as the leader");
    }
    if (isComparedByHash(node)) {
      methods.add("compared by hash");
    }
    return methods;
  }

  /// Returns whether the replica of `node` counts as audited by its hash. Replicas that have lost
  /// the same data agree with each other, so their hashes count only if one of them was read, or no
  /// node is at another position.
  private boolean isComparedByHash(String node) {
    List<Entry.Hashed> group = comparableHashes(node);
    return group.size() > 1
        && (group.size() == hashes.size()
            || group.stream()
                .map(Entry.Hashed::node)
                .anyMatch(
                    each -> hasPassed(each, AuditStep.LOCAL) || hasPassed(each, AuditStep.LEADER)));
  }

  Extent extent(String node) {
    if (events.isRetired(node)) {
      return new Extent(true, "not audited (retired)");
    }
    if (!events.groups().topology().servesClients(node)) {
      return new Extent(true, "not audited (no clients)");
    }
    if (events.entries(Entry.ReplicaAbsent.class).contains(new Entry.ReplicaAbsent(node))) {
      return new Extent(
          2 * events.entries(Entry.ReplicaAbsent.class).size() < record.setup().nodes().size(),
          "not audited (it says that it has no state machine)");
    }
    if (hasGap(
            node,
            AuditStep.LOCAL,
            events.entries(Entry.ReadLocally.class).stream().map(Entry.ReadLocally::node))
        || hasGap(node, AuditStep.HASH, hashes.stream().map(Entry.Hashed::node))) {
      return new Extent(false, "not audited (the record lacks a part of its audit)");
    }
    List<String> methods = methods(node);
    String done = String.join(" and ", methods);
    String prefix = methods.isEmpty() ? "not audited" : "only " + done;
    Optional<Timed<Entry.Audited>> failure = failure(node);
    if (isDown(node) && (failure.isPresent() || methods.isEmpty())) {
      return new Extent(isExcused(node) || hasExited(node), prefix + " (down)");
    }
    if (failure.isPresent()) {
      return new Extent(isExcused(node), "%s (%s)".formatted(prefix, describe(failure.get())));
    }
    Optional<Entry.Audited> hash = last(node, AuditStep.HASH).map(Timed::entry);
    if (hash.isPresent() && !isComparedByHash(node)) {
      return new Extent(
          !methods.isEmpty() || isExcused(node),
          "%s (%s)"
              .formatted(
                  prefix,
                  hash.get().failed() > 0
                      ? "no hash: " + hash.get().error()
                      : "too few nodes have a hash for the same position"));
    }
    if (!methods.isEmpty()) {
      return new Extent(true, done);
    }
    return last(node, AuditStep.PROBE).isPresent()
        ? new Extent(true, "not audited (no way to read or hash the replica)")
        : new Extent(false, "not audited (down when the audit began)");
  }

  /// Returns whether the record has the results of a step without its end, or its success without
  /// any result.
  ///
  /// @param nodesWithResults the node of each result of such a step
  private boolean hasGap(String node, AuditStep kind, Stream<String> nodesWithResults) {
    Optional<Entry.Audited> step = last(node, kind).map(Timed::entry);
    return nodesWithResults.anyMatch(node::equals)
        ? step.isEmpty()
        : step.filter(end -> end.succeeded() > 0 && end.failed() == 0).isPresent();
  }

  /// Returns the violations, and what faults have excused.
  List<CheckResult> findings() {
    List<CheckResult> results = new ArrayList<>();
    for (String node : record.setup().nodes()) {
      checkLocalReads(node).or(() -> checkProgress(node)).ifPresent(results::add);
    }
    checkHashes().ifPresent(results::add);
    if (results.isEmpty() && events.hasLibraryNodes()) {
      record.setup().nodes().stream()
          .flatMap(node -> checkTransfer(node).stream())
          .findFirst()
          .ifPresent(results::add);
    }
    return results;
  }

  /// Requires a transfer to a voter that has caught up to succeed. Servers may have priorities or
  /// policies that prevent it.
  private Optional<CheckResult> checkTransfer(String node) {
    return failure(node)
        .filter(step ->
            step.entry().step() == AuditStep.TRANSFER
                && isHealthyAt(step.nanos() - record.setup().recoveryNanos())
                && hadEnoughTime(step))
        .map(step ->
            judge(
                new Violation(
                    Entry.AdminOperation.LEADERSHIP_TRANSFER.toString(),
                    Violation.Kind.FAILED_ADMIN_OPERATION,
                    List.of(),
                    step.nanos(),
                    "%s did not become and stay the leader in %s of attempts to transfer the leadership, although all nodes had applied the committed entries and no fault was active"
                        .formatted(node, Timed.seconds(step.nanos() - step.entry().fromNanos()))),
                excuses.forViolation(node, step.nanos()),
                List.of()));
  }

  /// Returns whether all nodes are intact, and had by `nanos` applied what any had before the
  /// audit.
  private boolean isHealthyAt(long nanos) {
    long startNanos = events.start(Entry.Phase.REPLICA_AUDIT).orElseThrow();
    long target = Math.max(0, maxApplied(poll -> poll.nanos() <= startNanos));
    Predicate<String> lags =
        node ->
            maxApplied(poll -> poll.nanos() <= nanos && poll.entry().node().equals(node)) < target;
    List<String> nodes = record.setup().nodes();
    return new ClusterHealth(events)
            .windowUntil(events.endNanos())
            .filter(window -> window.core().containsAll(nodes))
            .isPresent()
        && nodes.stream().noneMatch(node -> isExcused(node) || lags.test(node))
        && nodes.stream().anyMatch(node -> hasPassed(node, AuditStep.LEADER));
  }

  private Optional<CheckResult> checkProgress(String node) {
    return failure(node)
        .filter(step ->
            step.entry().step() != AuditStep.TRANSFER && !isDown(node) && hadEnoughTime(step))
        // A follower that has missed the quiet period may need new writes to catch up.
        .filter(step -> step.entry().step() == AuditStep.LEADER || !missedEndOfLoad(node))
        .map(step ->
            judge(
                new Violation(
                        "replicas",
                        Violation.Kind.STUCK_REPLICA,
                        List.of(node),
                        step.nanos(),
                        "%s is healthy and connected to a majority, but %s"
                            .formatted(node, describe(step)))
                    .since(step.entry().progressNanos()),
                excuses.forViolation(node, step.nanos()),
                List.of()));
  }

  private Optional<CheckResult> checkLocalReads(String node) {
    Optional<Timed<Entry.Audited>> step = last(node, AuditStep.LOCAL);
    List<Entry.ReadLocally> differing = differingReads(node);
    if (step.isEmpty() || mayLag(node) || (!differing.isEmpty() && !hadEnoughTime(step.get()))) {
      return Optional.empty();
    }
    // If this node has also served the cluster's reads, they may lack the same writes.
    List<LostWrite> lost = LostWriteFinder.locally(record, node);
    List<Operation> writes = lost.stream().map(LostWrite::write).distinct().toList();
    List<String> clauses = new ArrayList<>();
    if (!writes.isEmpty()) {
      clauses.add(
          "lacks %s, the first of them at %s%s"
              .formatted(
                  CheckResult.count(writes.size(), "acknowledged write"),
                  Timed.seconds(
                      writes.stream().mapToLong(Operation::returnTime).min().orElseThrow()),
                  isLostEverywhere(writes) ? " (as do all other replicas)" : ""));
    }
    if (!differing.isEmpty()) {
      Entry.ReadLocally read = differing.getFirst();
      clauses.add(
          "still differs from the cluster in %s after %s: for key %s of %s, it has %s instead of %s"
              .formatted(
                  CheckResult.count(differing.size(), "read"),
                  Timed.seconds(step.get().nanos() - step.get().entry().fromNanos()),
                  read.key(),
                  read.model(),
                  read.output().brief(),
                  read.expected().brief()));
    }
    return clauses.isEmpty()
        ? Optional.empty()
        : Optional.of(
            diverged(
                List.of(node),
                step.get().nanos(),
                "the replica of %s %s".formatted(node, String.join(", and ", clauses)),
                writes.stream().limit(1).toList()));
  }

  private boolean isLostEverywhere(List<Operation> writes) {
    return record.setup().nodes().stream()
        .allMatch(node ->
            LostWriteFinder.locally(record, node).stream()
                .map(LostWrite::write)
                .collect(Collectors.toSet())
                .containsAll(writes));
  }

  private List<Entry.ReadLocally> differingReads(String node) {
    return events.entries(Entry.ReadLocally.class).stream()
        .filter(read -> read.node().equals(node) && !read.output().equals(read.expected()))
        .toList();
  }

  /// Returns whether `node` has not applied what another had when the replicas were audited.
  /// Without applied indexes, it is assumed to have caught up unless something has kept it from
  /// doing so.
  private boolean mayLag(String node) {
    long applied = maxApplied(poll -> poll.entry().node().equals(node));
    long startNanos = events.start(Entry.Phase.REPLICA_AUDIT).orElseThrow();
    return applied < 0
        ? missedEndOfLoad(node) || isDown(node)
        : applied < maxApplied(poll -> poll.nanos() <= startNanos);
  }

  private long maxApplied(Predicate<Timed<Entry.Polled>> filter) {
    Map<String, Long> latest = new HashMap<>();
    events.all(Entry.Polled.class).stream()
        .filter(filter)
        .map(Timed::entry)
        .forEach(poll ->
            poll.status().ifPresent(status -> latest.put(poll.node(), status.log().applied())));
    return latest.values().stream().reduce(-1L, Math::max);
  }

  /// Reports a difference between two nodes, preferably one that no fault excuses.
  private Optional<CheckResult> checkHashes() {
    List<CheckResult> results = new ArrayList<>();
    for (Entry.Hashed own :
        hashes.stream()
            .sorted(Comparator.comparingInt(each -> nodesWith(each.hash()).size()))
            .toList()) {
      for (Entry.Hashed other : comparableHashes(own.node())) {
        if (!own.hash().equals(other.hash())) {
          results.add(
              diverged(
                  List.of(own.node(), other.node()),
                  events.all(Entry.Hashed.class).getLast().nanos(),
                  "at position %s, the hash of %s differs from that of %s"
                      .formatted(
                          own.hash().position(),
                          String.join(", ", nodesWith(own.hash())),
                          String.join(", ", nodesWith(other.hash()))),
                  List.of()));
        }
      }
    }
    return results.stream().min(Comparator.comparing(result -> result.violation().isEmpty()));
  }

  private List<String> nodesWith(ReplicaHash hash) {
    return hashes.stream()
        .filter(each -> each.hash().equals(hash))
        .map(Entry.Hashed::node)
        .toList();
  }

  /// Returns the hashes for the position of `node`, including its own.
  private List<Entry.Hashed> comparableHashes(String node) {
    return hashes.stream()
        .filter(own -> own.node().equals(node))
        .flatMap(own ->
            hashes.stream().filter(other -> other.hash().position().equals(own.hash().position())))
        .toList();
  }

  private CheckResult diverged(
      List<String> nodes, long nanos, String evidence, List<Operation> operations) {
    return judge(
        new Violation("replicas", Violation.Kind.DIVERGED_REPLICA, nodes, nanos, evidence),
        excuses.forDivergence(nodes, nanos),
        operations);
  }

  private static CheckResult judge(
      Violation violation, Optional<RecordedFault> excuse, List<Operation> operations) {
    return excuse
        .map(fault -> FailureExcuses.result(fault, violation.describe()))
        .orElseGet(() -> new CheckResult.Violated("replicas", violation, operations));
  }

  /// Returns the step that kept `node` from being read completely.
  private Optional<Timed<Entry.Audited>> failure(String node) {
    return Stream.of(AuditStep.LEADER, AuditStep.LOCAL, AuditStep.PROBE, AuditStep.TRANSFER)
        .filter(step ->
            step != AuditStep.PROBE
                || (mustPassProbe(events, node)
                    && !hasPassed(node, AuditStep.LEADER)
                    && !hasPassed(node, AuditStep.LOCAL)))
        .filter(step -> !hasPassed(node, step))
        .flatMap(step -> last(node, step).stream())
        .findFirst();
  }

  private boolean hasPassed(String node, AuditStep kind) {
    return last(node, kind)
        .filter(step -> step.entry().failed() == 0)
        .filter(step ->
            kind != AuditStep.LOCAL
                || differingReads(node).isEmpty()
                || (!mayLag(node) && hadEnoughTime(step)))
        .isPresent();
  }

  private static String describe(Timed<Entry.Audited> timed) {
    Entry.Audited step = timed.entry();
    String time = Timed.seconds(timed.nanos() - step.progressNanos());
    if (step.failed() == 0) {
      return "it did not catch up within " + time;
    }
    String reads = "%,d of %,d".formatted(step.failed(), step.failed() + step.succeeded());
    String problem =
        switch (step.step()) {
          case TRANSFER -> "it did not become and stay the leader";
          case LOCAL -> "it failed %s local reads".formatted(reads);
          case LEADER -> "as the leader, it failed %s reads".formatted(reads);
          case CLUSTER, PROBE, HASH ->
              step.succeeded() == 0 ? "it served no read" : "it failed %s reads".formatted(reads);
        };
    String advice =
        step.step() == AuditStep.LOCAL && step.succeeded() == 0
            ? "; if it is a witness, it must answer 'fail no-state-machine'"
            : "";
    return "%s%s: %s%s"
        .formatted(
            problem, step.step() == AuditStep.TRANSFER ? "" : " for " + time, step.error(), advice);
  }

  /// Returns whether a step made no progress for a recovery bound, and neither a fault, a host
  /// stall, a backlog nor malformed replies explain that.
  boolean hadEnoughTime(Timed<Entry.Audited> step) {
    long fromNanos = step.entry().progressNanos();
    return !replies.mayHideSuccess(new Interval(fromNanos, step.nanos()))
        && !isBacklogged(step)
        && new ClusterHealth(events)
            .hadBound(
                fromNanos,
                step.nanos(),
                window ->
                    window.hasClients()
                        && (step.entry().node().isEmpty()
                            || window.core().contains(step.entry().node())));
  }

  private boolean missedEndOfLoad(String node) {
    return new ClusterHealth(events)
        .windowUntil(events.loadEndNanos())
        .filter(window -> window.core().contains(node))
        .isEmpty();
  }

  /// Returns whether a backlog may have kept `node` from being audited.
  boolean isBacklogged(String node) {
    return failure(node).filter(this::isBacklogged).isPresent();
  }

  boolean isBacklogged(Timed<Entry.Audited> step) {
    return replies.suggestBacklog(
        new Interval(step.entry().progressNanos(), step.nanos()), node -> mayWaitFor(step, node));
  }

  /// Returns whether an audit step may have been waiting for `node`. A follower waits only for its
  /// leader, but a leader may wait for any node.
  private boolean mayWaitFor(Timed<Entry.Audited> step, String node) {
    return switch (step.entry().step()) {
      case CLUSTER, LEADER, TRANSFER -> true;
      case PROBE, LOCAL, HASH ->
          node.equals(step.entry().node())
              || mayLeadAfter(node, step.entry().progressNanos())
              || mayLeadAfter(step.entry().node(), step.entry().progressNanos());
    };
  }

  private boolean mayLeadAfter(String node, long nanos) {
    return !events.hasReportedStatus(node)
        || events.leaderships().stream()
            .anyMatch(period -> period.node().equals(node) && period.interval().toNanos() > nanos);
  }

  Optional<Timed<Entry.Audited>> last(String node, AuditStep step) {
    return events.all(Entry.Audited.class).reversed().stream()
        .filter(each -> each.entry().step() == step && each.entry().node().equals(node))
        .findFirst();
  }

  private boolean isDown(String node) {
    return events
        .current(node)
        .filter(period -> period.condition() == NodePeriod.Condition.DOWN)
        .isPresent();
  }

  /// Returns whether `node` has exited by itself, which the check of crashes judges.
  private boolean hasExited(String node) {
    return Stream.concat(
            events.entries(Entry.Exited.class).stream()
                .filter(exited -> !exited.exit().wasStopping())
                .map(Entry.Exited::node),
            events.entries(Entry.Panicked.class).stream().map(Entry.Panicked::node))
        .anyMatch(node::equals);
  }

  private boolean isExcused(String node) {
    return excuses.forViolation(node, events.endNanos()).isPresent();
  }
}
