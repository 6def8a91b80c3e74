package dev.labrys.history.record.node;

import static dev.labrys.sdk.node.Feature.APPLY;
import static dev.labrys.sdk.node.Feature.LOG;
import static dev.labrys.sdk.node.Feature.MEMBERS;
import static dev.labrys.sdk.node.Feature.MESSAGES;
import static dev.labrys.sdk.node.Feature.STATE;
import static dev.labrys.sdk.node.Feature.TRANSFER;

import dev.labrys.sdk.node.Feature;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A state of a cluster in which Raft implementations tend to have bugs. Simulated runs count them,
/// and plans can wait for them.
public enum Situation {
  NEW_LEADER("A leader is elected", "", STATE),
  ELECTED_DURING_SYNC(
      "A leader is elected while a sync of an earlier step is pending",
      "uses 'sync' instead of 'fsync'",
      STATE),
  RESUMED_LEADER(
      "A leader restarts and still leads its term", "wraps a library that resumes terms", STATE),
  SPLIT_VOTE("Two nodes are candidates in the same term", "", STATE),
  CHALLENGED_LEADER("A node campaigns while another still leads", "", STATE),
  TWO_LEADERS("A leader is elected while another still leads an earlier term", "", STATE),
  SUPERSEDED_LEADER("A leader commits while its predecessor still leads", "", STATE),
  READ_AT_DEPOSED_LEADER("A read is pending at a leader that has a successor", "", STATE),
  READ_AT_NEW_LEADER("A read reaches a leader that has not committed in its term", "", STATE, LOG),
  STALE_RESPONSE("A leader or candidate gets a response from an earlier term", "", STATE, MESSAGES),
  INHERITED_ENTRIES("A new leader has uncommitted entries of an earlier term", "", STATE, LOG),
  OLD_TERM_ON_MAJORITY(
      "An uncommitted entry of an earlier term reaches a majority (Figure 8)", "", STATE, LOG),
  DIVERGENT_TAIL("Two logs come to have different entries at the same index", "", LOG),
  TRUNCATION("A follower removes conflicting entries", "", LOG),
  LOST_TAIL(
      "A node restarts without entries that it had",
      "reports entries before they are synced",
      STATE,
      LOG),
  MESSAGE_DURING_SYNC(
      "A node handles a message from a later term during a sync",
      "uses 'sync' instead of 'fsync'",
      STATE,
      MESSAGES),
  ELECTION_BEFORE_APPLY(
      "A node campaigns before it has applied what it has committed",
      "applies entries in a later step",
      STATE,
      APPLY),
  SNAPSHOT_SENT("A leader sends a snapshot", "compacts its log", MESSAGES),
  SNAPSHOT_INSTALLED("A snapshot replaces a follower's whole log", "compacts its log", LOG),
  SNAPSHOT_MEETS_LONGER_LOG(
      "A snapshot reaches a node whose log goes beyond it", "compacts its log", LOG, MESSAGES),
  UNCOMMITTED_CONFIGURATION(
      "A leader appends a configuration", "reports 'config'", STATE, LOG, MEMBERS),
  VOTERS_CHANGED("A leader begins to count other voters", "", STATE, MEMBERS),
  MIXED_CONFIGURATIONS(
      "A node campaigns while one of its voters has other voters", "", STATE, MEMBERS),
  REMOVED_LEADER("A leader ceases to be a voter", "lets a leader remove itself", STATE, MEMBERS),
  BLOCKED_CANDIDATE(
      "A candidate needs votes from former voters whose logs are ahead of its own",
      "",
      STATE,
      LOG,
      MEMBERS),
  SOLE_VOTER("A node is elected as the only voter", "supports a single voter", STATE),
  HANDOVER("A leader is asked to transfer leadership", "", STATE, TRANSFER),
  BROKEN_CONNECTION("A connection of a leader breaks or is refused", "sends with 'via'", STATE);

  private final String description;
  private final String behavior;

  // Immutable: created by List.of.
  @SuppressWarnings("ImmutableEnumChecker")
  private final List<Feature> features;

  /// @param behavior what an adapter must do besides declaring the features; may be empty
  Situation(String description, String behavior, Feature... features) {
    this.description = description;
    this.behavior = behavior;
    this.features = List.of(features);
  }

  public static Optional<Situation> named(String name) {
    return Stream.of(values()).filter(each -> each.toString().equals(name)).findFirst();
  }

  public String description() {
    return description;
  }

  /// Returns the features without which this situation can't be observed.
  public List<Feature> features() {
    return features;
  }

  /// Says what an adapter with the `declared` features needs in order to reach this situation.
  public String need(Set<Feature> declared) {
    if (declared.contains(Feature.PROCESS)
        && (features.contains(MESSAGES) || this == BROKEN_CONNECTION)) {
      return "it can't be observed, because the messages of servers are not decoded";
    }
    // A polled status shows only who leads which term.
    boolean needsEvents =
        this == SPLIT_VOTE || this == CHALLENGED_LEADER || this == SUPERSEDED_LEADER;

    List<String> missing =
        features.stream()
            .filter(feature ->
                !(needsEvents ? declared.contains(feature) : feature.isAvailableWith(declared)))
            .map(feature -> "'" + word(feature) + "'")
            .toList();
    if (!missing.isEmpty()) {
      return "the adapter must declare " + String.join(" and ", missing);
    }
    return "it needs more runs, other scenarios or other settings"
        + (behavior.isEmpty() || declared.contains(Feature.PROCESS)
            ? ""
            : ", with an adapter that " + behavior);
  }

  /// Returns the name in plans and summaries, such as `split-vote`.
  @Override
  public String toString() {
    return word(this);
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
