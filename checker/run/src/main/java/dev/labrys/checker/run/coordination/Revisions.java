package dev.labrys.checker.run.coordination;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.history.History;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunRecord;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Checks that the reads and updates of a multi-version store are strictly serializable in the
/// order of their revisions.
public final class Revisions {
  public static final String MODEL = "revision";

  private final Contradictions found;
  private final List<Update> updates;
  private final List<Operation> reads;
  private final SortedSet<String> names = new TreeSet<>();
  private final HighWaterMark revisions;
  private final HighWaterMark compactions;
  private final ChangeLog log;
  private final long finalReadsNanos;

  Revisions(String model, RunRecord record, Contradictions found) {
    History history = record.history().of(model);
    this.found = found;
    updates = calls(history, "update").map(Update::parse).toList();
    updates.forEach(update -> update.steps().forEach(step -> names.add(step.name())));
    reads = calls(history, "read").filter(Operation::isOk).toList();
    reads.stream().flatMap(Version::allIn).forEach(entry -> names.add(entry.name()));
    revisions =
        new HighWaterMark(
            Stream.concat(reads.stream(), calls(history, "update").filter(Operation::isOk)),
            Revisions::revision);
    compactions =
        new HighWaterMark(
            calls(history, "compact").filter(Operation::isOk),
            compaction -> compaction.input().asLong());
    log = new ChangeLog(updates, revisions, found);
    finalReadsNanos = record.events().start(Entry.Phase.FINAL_READS).orElse(Operation.NEVER_TIME);
  }

  public static List<CheckResult> check(RunRecord record) {
    Contradictions found = new Contradictions(MODEL, record);
    Revisions check = new Revisions(MODEL, record, found);
    long changes = check.verify().certainChanges().count();
    return found.orElse(
        Status.VALID,
        "%s and %s (%,d of past revisions) agree with the order of revisions"
            .formatted(
                CheckResult.count(changes, "change"),
                CheckResult.count(check.reads.size(), "read"),
                check.reads.stream().filter(read -> !read.input().isNil()).count()));
  }

  /// Checks all reads and updates, and returns the changes that they show.
  ChangeLog verify() {
    for (Operation read : reads) {
      checkCurrent(read);
      long snapshot = snapshot(read, read.input(), revision(read));
      names.forEach(name -> observe(read, name, snapshot));
    }
    updates.stream().filter(update -> update.operation().isOk()).forEach(this::checkUpdate);
    log.verify();
    List<Operation> finalReads =
        reads.stream()
            .filter(read -> read.input().isNil() && read.callTime() >= finalReadsNanos)
            .toList();
    if (!finalReads.isEmpty()) {
      names.forEach(name -> checkDurable(name, finalReads));
    }
    return log;
  }

  static Stream<Operation> calls(History history, String function) {
    return history.operations().stream().filter(operation -> operation.function().equals(function));
  }

  /// Returns the revision of the store after a successful read or update.
  static long revision(Operation operation) {
    return operation.output().field("revision").asLong();
  }

  private void checkUpdate(Update update) {
    Operation operation = update.operation();
    long before = revision(operation) - (update.writes().isEmpty() ? 0 : 1);
    if (update.writes().isEmpty()) {
      checkCurrent(operation);
    }
    Map<String, Long> actual = new TreeMap<>(update.conditions());
    actual.replaceAll((name, _) -> Version.in(operation, name).revision());
    if (actual.equals(update.conditions()) != update.succeeded()) {
      found.add(
          Violation.Kind.INCONSISTENT_HISTORY,
          new Fact(
              operation,
              "required the revisions %s and found %s, but %s"
                  .formatted(
                      update.conditions(),
                      actual,
                      update.succeeded() ? "succeeded" : "did not succeed")));
    }
    if (!update.succeeded()) {
      actual.keySet().forEach(name -> observe(operation, name, before));
      return;
    }
    for (Update.Step step : update.steps()) {
      observe(
          operation,
          step.name(),
          step.type() == Update.Type.GET ? snapshot(operation, step.argument(), before) : before);
    }
  }

  private void checkCurrent(Operation read) {
    revisions
        .reached(revision(read) + 1, read)
        .ifPresent(earlier ->
            found.add(
                Violation.Kind.STALE_READ,
                new Fact(read, "found the store at revision " + revision(read)),
                new Fact(earlier, "had already returned revision " + revision(earlier))));
  }

  /// Returns the revision that a read refers to, which must not have been compacted.
  private long snapshot(Operation read, Value requested, long current) {
    if (requested.isNil()) {
      return current;
    }
    compactions
        .reached(requested.asLong() + 1, read)
        .ifPresent(compaction ->
            found.add(
                Violation.Kind.INCONSISTENT_HISTORY,
                new Fact(read, "was served from revision " + requested),
                new Fact(compaction, "had discarded the revisions before " + compaction.input())));
    return requested.asLong();
  }

  private void observe(Operation operation, String name, long snapshot) {
    Version version = Version.in(operation, name);
    log.observe(
        new ChangeLog.Observation(
            version,
            snapshot,
            new Fact(operation, "found " + version + " in the snapshot at revision " + snapshot),
            Violation.Kind.INCONSISTENT_HISTORY));
  }

  /// Looks for a write that began after all those that can explain a final read had completed. This
  /// uses real time, because a store that has lost data reuses its revisions.
  private void checkDurable(String name, List<Operation> finalReads) {
    int explained = -1;
    for (Value value :
        finalReads.stream().map(read -> Version.in(read, name).value()).distinct().toList()) {
      int last =
          updates.stream()
              .filter(update -> update.mayWrite(name, value))
              .mapToInt(update ->
                  update.isUnknown() ? Operation.NEVER : update.operation().returnPosition())
              .max()
              .orElse(value.isNil() ? -1 : Operation.NEVER);
      explained = Math.max(explained, last);
    }
    Operation read = finalReads.getFirst();
    for (Update update : updates) {
      Operation write = update.operation();
      if (write.isOk()
          && write.callPosition() > explained
          && write.returnPosition() < read.callPosition()) {
        update.writes().stream()
            .filter(step -> step.name().equals(name))
            .forEach(step ->
                found.addLoss(
                    new Fact(
                        read, "found %s at the end of the run".formatted(Version.in(read, name))),
                    new Fact(
                        write,
                        "committed " + new Version(name, step.argument(), revision(write)))));
      }
    }
  }
}
