package dev.labrys.harness.explain.story;

import dev.labrys.harness.report.Story;
import org.jspecify.annotations.Nullable;

/// A fact that may become a step of a story.
///
/// @param rank the distance from the violation; a story keeps the lowest
/// @param nanos the time in the history
/// @param node the node that acts; 0 if there is no single one
record CandidateLine(int rank, long nanos, int node, Story.Kind kind, Fact fact) {
  /// The rank of what no story may omit.
  static final int ESSENTIAL = -1;

  static final int PROOF = 0;
  static final int CAUSE = 1;
  static final int RELATED = 2;
  static final int BACKGROUND = 4;

  /// Higher ranks are left out even if there is room.
  static final int REMOTE = 5;

  /// Returns null for a fault, an operation or an observation.
  @Nullable Moment moment() {
    return switch (fact) {
      case Fact.Step step -> step.moment();
      case Fact.Stop stop -> stop.moment();
      default -> null;
    };
  }
}
