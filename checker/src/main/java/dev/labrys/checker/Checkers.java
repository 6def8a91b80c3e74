package dev.labrys.checker;

import dev.labrys.checker.model.Model;
import dev.labrys.checker.model.Models;
import dev.labrys.checker.model.NameSuggestions;
import java.util.List;

/// Looks up the built-in checkers by name.
public final class Checkers {
  private static final String LINEARIZABLE = "linearizable";
  public static final String LINEARIZABLE_BY_KEY = "linearizable-by-key";

  private Checkers() {}

  /// Returns the names of all checkers.
  public static List<String> names() {
    return List.of(LINEARIZABLE, LINEARIZABLE_BY_KEY);
  }

  /// Returns the checker with the given name.
  ///
  /// @param model the model of the operations
  /// @param budget the limits, if the checker searches
  /// @throws IllegalArgumentException if there is no such checker; the message lists the valid
  ///   names
  public static Checker named(String name, Model<?> model, SearchBudget budget) {
    return switch (name) {
      case LINEARIZABLE -> LinearizabilityChecker.of(model).within(budget);
      case LINEARIZABLE_BY_KEY -> LinearizabilityChecker.of(Models.byKey(model)).within(budget);

      default ->
          throw new IllegalArgumentException(NameSuggestions.unknownName("checker", name, names()));
    };
  }
}
