package dev.labrys.checker.wgl;

import dev.labrys.checker.internal.SearchAnswer;

/// A search that can be suspended and resumed, so that several can share a thread.

public interface Search {
  /// Returns the name used in reports.
  String name();

  /// Continues for about `steps` configurations. [SearchAnswer.Undecided] means that the search is
  /// not finished.
  SearchAnswer advance(long steps);

  /// Returns the number of configurations visited so far.
  long configurations();

  /// Returns the largest number of required operations in any partial linearization so far.
  int established();
}
