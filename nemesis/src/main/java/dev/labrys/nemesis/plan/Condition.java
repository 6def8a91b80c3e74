package dev.labrys.nemesis.plan;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.history.record.node.Situation;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A condition that a step of a [Plan] waits for. Changes are measured from the start of the wait
/// or, for a repeated step, from the end of the previous wait.
///
/// The text form is a kind with an optional count, such as `election` or `uncommitted=3`.
///
/// @param kind the observed property
/// @param count the threshold, or 1 for kinds without one
/// @param situation the situation that a [Kind#STEP] must reach, if any
public record Condition(Kind kind, long count, Optional<Situation> situation) {

  /// A condition that always holds.
  public static final Condition NOW = new Condition(Kind.NOW, 1);

  private static final Pattern SYNTAX = Pattern.compile("([a-z]+)(?:=(\\d{1,18}))?");

  /// The kinds of conditions.
  public enum Kind {
    /// No condition.
    NOW,
    /// A leader has been elected in a new term.
    ELECTION,
    /// There is no leader.
    LEADERLESS,
    /// All nodes have applied the whole log of their leader, and owe no reply.
    SETTLED,
    /// The faults that have ended are healed, so that their nodes have restarted.
    HEALED,
    /// The leader has at least `count` uncommitted entries.
    UNCOMMITTED,
    /// A node has a newer snapshot.
    SNAPSHOT,
    /// A simulated node has handled a message, or has reached the situation.
    STEP,
    /// Clients have completed `count` more operations.
    OPERATIONS;

    /// Returns whether this kind takes a count.
    boolean isCounted() {
      return this == UNCOMMITTED || this == OPERATIONS;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public Condition {
    if (count < 1 || (count > 1 && !kind.isCounted())) {
      throw new InvalidInputException(
          "only uncommitted and operations take a count, which must be positive; got %s=%d"
              .formatted(kind, count));
    }
  }

  public Condition(Kind kind, long count) {
    this(kind, count, Optional.empty());
  }

  public static Condition of(Situation situation) {
    return new Condition(Kind.STEP, 1, Optional.of(situation));
  }

  /// Returns whether the condition holds `now`.
  ///
  /// @param before the observation that changes are relative to
  public boolean holds(Observation before, Observation now) {
    return switch (kind) {
      case NOW, HEALED -> true;
      case STEP -> false; // Polling does not show steps.

      case ELECTION -> now.hasElectedSince(before);
      case SETTLED -> now.isSettled();
      case LEADERLESS -> now.leaders().isEmpty();
      case UNCOMMITTED -> now.uncommitted() >= count;
      case SNAPSHOT ->
          now.snapshots().entrySet().stream()
              .anyMatch(node ->
                  node.getValue() > before.snapshots().getOrDefault(node.getKey(), Long.MAX_VALUE));
      case OPERATIONS -> now.operations() - before.operations() >= count;
    };
  }

  /// Parses a condition.
  ///
  /// @throws InvalidInputException if `text` is not a valid condition
  static Condition parse(String text) {
    Optional<Situation> situation = Situation.named(text);
    if (situation.isPresent()) {
      return of(situation.get());
    }
    Matcher matcher = SYNTAX.matcher(text);
    if (matcher.matches()) {
      for (Kind kind : Kind.values()) {
        boolean hasCount = matcher.group(2) != null;
        if (kind != Kind.NOW
            && kind.toString().equals(matcher.group(1))
            && (kind.isCounted() || !hasCount)) {
          return new Condition(kind, hasCount ? Long.parseLong(matcher.group(2)) : 1);
        }
      }
    }
    throw new InvalidInputException(
        "\"%s\" is not a condition; expected election, leaderless, settled, uncommitted=3,"
                .formatted(text)
            + " healed, snapshot, operations=1000 or, in simulation, step or a situation such as"
            + " split-vote");
  }

  @Override
  public String toString() {
    return kind.isCounted()
        ? kind + "=" + count
        : situation.map(Situation::toString).orElse(kind.toString());
  }
}
