package dev.labrys.checker.isolation;

import java.util.List;

/// What is known about one level of a history.
public sealed interface LevelFinding {
  /// The history has the level, and a replay of the certificate has confirmed it.
  ///
  /// @param certificate the indexes of the operations that took effect. Each occurs twice: where it
  ///   begins, and where it commits
  record Holds(List<Integer> certificate) implements LevelFinding {}

  record Violated(Witness witness) implements LevelFinding {}

  /// The search has reached a limit.
  record Unknown(String reason) implements LevelFinding {}

  /// The level is about something that the history does not record.
  record Inapplicable(String reason) implements LevelFinding {}
}
