package dev.labrys.workload.revision;

import dev.labrys.checker.result.Rule;
import dev.labrys.checker.run.review.Clue;
import dev.labrys.checker.run.review.Review;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Checks that the reads and updates of a multi-version store are strictly serializable in the
/// order of their revisions.
final class RevisionCheck {

  private final Review review;
  private final List<Update> updates;
  private final List<Operation> reads;
  private final SortedSet<String> names = new TreeSet<>();
  private final HighWaterMark revisions;
  private final HighWaterMark compactions;
  private final ChangeLog log;

  RevisionCheck(Review review) {
    this.review = review;
    updates = review.calls("update").stream().map(Update::parse).toList();
    updates.forEach(update -> update.steps().forEach(step -> names.add(step.name())));
    reads = review.successes("read");
    reads.stream().flatMap(Version::allIn).forEach(entry -> names.add(entry.name()));
    revisions =
        new HighWaterMark(
            Stream.concat(reads.stream(), review.successes("update").stream()),
            RevisionCheck::revision);
    compactions =
        new HighWaterMark(
            review.successes("compact").stream(), compaction -> compaction.input().asLong());
    log = new ChangeLog(updates, revisions, review);
  }

  static void check(Review review) {
    RevisionCheck check = new RevisionCheck(review);
    long changes = check.verify().certainChanges().count();
    review.summarize(
        "%,d changes and %,d reads (%,d of past revisions) agree with the order of revisions"
            .formatted(
                changes,
                check.reads.size(),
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
        reads.stream().filter(read -> read.input().isNil() && review.isFinal(read)).toList();
    if (!finalReads.isEmpty()) {
      names.forEach(name -> checkDurable(name, finalReads));
    }
    return log;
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
      review.report(
          Rule.INCONSISTENT_HISTORY,
          new Clue(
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
    for (Update.KeyAction step : update.steps()) {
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
            review.report(
                Rule.STALE_READ,
                new Clue(read, "found the store at revision " + revision(read)),
                new Clue(earlier, "had already returned revision " + revision(earlier))));
  }

  /// Returns the revision that a read refers to, which must not have been compacted.
  private long snapshot(Operation read, Value requested, long current) {
    if (requested.isNil()) {
      return current;
    }
    compactions
        .reached(requested.asLong() + 1, read)
        .ifPresent(compaction ->
            review.report(
                Rule.INCONSISTENT_HISTORY,
                new Clue(read, "was served from revision " + requested),
                new Clue(compaction, "had discarded the revisions before " + compaction.input())));
    return requested.asLong();
  }

  private void observe(Operation operation, String name, long snapshot) {
    Version version = Version.in(operation, name);
    log.observe(
        new ChangeLog.Observation(
            version,
            snapshot,
            new Clue(operation, "found " + version + " in the snapshot at revision " + snapshot),
            Rule.INCONSISTENT_HISTORY));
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
                review.report(
                    Rule.LOST_WRITE,
                    new Clue(
                        read, "found %s at the end of the run".formatted(Version.in(read, name))),
                    new Clue(
                        write,
                        "committed " + new Version(name, step.argument(), revision(write)))));
      }
    }
  }
}
