package dev.labrys.workload.revision;

import dev.labrys.checker.result.Rule;
import dev.labrys.checker.run.review.Clue;
import dev.labrys.checker.run.review.Review;
import dev.labrys.history.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reconstructs the changes of a store from what clients saw, and finds their contradictions.
///
/// This needs no search, because revisions give the order of the updates. Values are unique, so
/// seeing one also gives the revision of an update whose outcome is unknown. Revisions need not be
/// consecutive, because the store may have other users.
final class ChangeLog {
  private static final Rule REVISION_CONFLICT =
      Rule.of(
              "revision conflict",
              "Each change of the store gets one revision, which is higher than all earlier ones.")
          .withHeadline("the store contradicted itself about the revision of a write");

  private final List<Update> updates;
  private final HighWaterMark revisions;
  private final Review review;
  private final Map<Value, Update> writers = new HashMap<>();
  private final Map<Long, Commit> commitsByRevision = new HashMap<>();
  private final Map<Update, Commit> commits = new HashMap<>();
  private final Map<String, NavigableMap<Long, Change>> changes = new TreeMap<>();
  private final List<Observation> observations = new ArrayList<>();

  /// @param isCertain false for a key that is missing at this revision, but may have been deleted
  ///   earlier
  record Change(Version version, boolean isCertain, Clue clue) {}

  private record Commit(Update update, long revision, Clue clue) {}

  /// The state of a key in the snapshot at `revision`.
  ///
  /// @param blame the violation if it contradicts the changes
  record Observation(Version version, long revision, Clue clue, Rule blame) {}

  /// @param revisions the revisions that reads and updates returned
  ChangeLog(List<Update> updates, HighWaterMark revisions, Review review) {
    this.updates = updates;
    this.revisions = revisions;
    this.review = review;
    for (Update update : updates) {
      update.steps().stream()
          .filter(step -> step.type() == Update.Type.PUT)
          .forEach(step -> writers.put(step.argument(), update));
      if (update.succeeded() && !update.writes().isEmpty()) {
        long revision = RevisionCheck.revision(update.operation());
        commit(
            new Commit(
                update, revision, new Clue(update.operation(), "committed revision " + revision)));
      }
    }
  }

  /// Adds an observation, and the changes that it implies.
  void observe(Observation observation) {
    Version version = observation.version();
    Clue clue = observation.clue();
    Update writer = writers.get(version.value());
    if (!version.exists()) {
      observations.add(observation);
    } else if (writer != null && writer.writes().isEmpty()) {
      review.report(
          Rule.ABORTED_READ,
          clue,
          new Clue(writer.operation(), "failed to write " + version.value()));
    } else if (writer == null || !writer.mayWrite(version.name(), version.value())) {
      review.report(
          observation.blame(),
          new Clue(clue.operation(), clue.clause() + ", which no client wrote"));
    } else if (version.revision() > observation.revision()) {
      review.report(observation.blame(), clue);
    } else if (commit(new Commit(writer, version.revision(), clue))) {
      observations.add(observation);
    }
  }

  /// Records the revision at which an update was committed. Returns false if the update already has
  /// another revision.
  private boolean commit(Commit commit) {
    Update update = commit.update();
    Commit known = commits.putIfAbsent(update, commit);
    if (known != null) {
      if (known.revision() != commit.revision()) {
        review.report(
            REVISION_CONFLICT,
            commit.clue(),
            new Clue(
                known.clue().operation(),
                "reported revision %d for the same write".formatted(known.revision())));
      }
      return known.revision() == commit.revision();
    }
    Commit rival = commitsByRevision.putIfAbsent(commit.revision(), commit);
    if (rival != null) {
      review.report(
          REVISION_CONFLICT,
          commit.clue(),
          new Clue(
              rival.clue().operation(),
              "reported revision %d for a different write".formatted(commit.revision())));
    }
    revisions
        .reached(commit.revision(), update.operation())
        .ifPresent(earlier ->
            review.report(
                REVISION_CONFLICT,
                commit.clue(),
                new Clue(
                    earlier,
                    "returned revision %d before that write began"
                        .formatted(RevisionCheck.revision(earlier)))));
    for (Update.KeyAction step : update.writes()) {
      Version version = new Version(step.name(), step.argument(), commit.revision());
      String verb = update.isUnknown() ? "saw the transaction with " : "committed ";
      changes(step.name())
          .putIfAbsent(
              commit.revision(),
              new Change(
                  version,
                  version.exists() || !update.isUnknown(),
                  new Clue(commit.clue().operation(), verb + version)));
    }
    return true;
  }

  /// Checks that each observation shows the last change of its key up to its revision.
  void verify() {
    observations.sort(Comparator.comparingLong(Observation::revision));
    observations.stream()
        .collect(
            Collectors.groupingBy(each -> each.version().name(), TreeMap::new, Collectors.toList()))
        .forEach(this::verify);
  }

  /// Checks the observations of one key against its changes. Each pending deletion can explain one
  /// disappearance of the key. The earliest is the best candidate, because only its call limits
  /// when it takes effect.
  private void verify(String name, List<Observation> ofKey) {
    NavigableMap<Long, Change> history = new TreeMap<>(changes(name));
    Deque<Update> pending =
        pendingDeletions(name).collect(Collectors.toCollection(ArrayDeque::new));
    for (Observation seen : ofKey) {
      Map.Entry<Long, Change> last = history.floorEntry(seen.revision());
      if (last == null || last.getValue().version().value().equals(seen.version().value())) {
        continue;
      }
      if (!seen.version().exists()
          && last.getKey() < seen.revision()
          && !pending.isEmpty()
          && mayCommitBy(pending.getFirst(), seen.revision())) {
        pending.removeFirst();
        history.put(seen.revision(), new Change(seen.version(), false, seen.clue()));
      } else {
        review.report(seen.blame(), seen.clue(), last.getValue().clue());
      }
    }
  }

  /// Returns whether an update may have deleted a key in exactly this revision.
  boolean mayBeDeleted(String name, long revision) {
    Commit commit = commitsByRevision.get(revision);
    return commit == null
        ? pendingDeletions(name).anyMatch(update -> mayCommitBy(update, revision))
        : commit.update().mayWrite(name, Value.nil());
  }

  /// Returns the changes that certainly happened.
  Stream<Change> certainChanges() {
    return changes.values().stream()
        .flatMap(ofKey -> ofKey.values().stream())
        .filter(Change::isCertain);
  }

  /// Returns the updates that may have deleted a key at an unknown revision, in order of their
  /// calls.
  private Stream<Update> pendingDeletions(String name) {
    return updates.stream()
        .filter(update ->
            update.isUnknown()
                && !commits.containsKey(update)
                && update.mayWrite(name, Value.nil()));
  }

  private boolean mayCommitBy(Update update, long revision) {
    return revisions.reached(revision, update.operation()).isEmpty();
  }

  private NavigableMap<Long, Change> changes(String name) {
    return changes.computeIfAbsent(name, _ -> new TreeMap<>());
  }
}
