package dev.labrys.harness.cli.history;

import dev.labrys.checker.model.Model;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.history.History;
import dev.labrys.history.IllFormedHistoryException;
import dev.labrys.history.io.KeyLocation;
import java.util.Set;

/// The value of `--keys`: one of [KeyLocation], or `auto`.
enum KeyRule {
  /// [KeyLocation#TUPLE] if no operation has a key and the model is a key-value store, otherwise
  /// [KeyLocation#FIELD].
  AUTO,
  FIELD,
  TUPLE,
  NONE;

  /// If a history for one of these models has no key fields, the keys must be in its values.
  private static final Set<String> KEY_VALUE_MODELS = Set.of("kv", "kv-append", "kv-string");

  /// Returns the history with each key moved to the field where checkers expect it.
  History apply(History history, Model<?> model) {
    try {
      return keys(history, model).applyTo(history);
    } catch (IllFormedHistoryException e) {
      throw CommandFailure.usage(
          "%s; use --keys field or --keys none if the values are not tuples"
              .formatted(ErrorDiagnosis.messageOf(e)));
    }
  }

  private KeyLocation keys(History history, Model<?> model) {
    return switch (this) {
      case AUTO -> mustHaveTuples(history, model) ? KeyLocation.TUPLE : KeyLocation.FIELD;
      case FIELD -> KeyLocation.FIELD;
      case TUPLE -> KeyLocation.TUPLE;
      case NONE -> KeyLocation.NONE;
    };
  }

  private static boolean mustHaveTuples(History history, Model<?> model) {
    return model.isKeyed()
        && KEY_VALUE_MODELS.contains(model.name())
        && history.operations().stream().allMatch(operation -> operation.key().isNil());
  }
}
