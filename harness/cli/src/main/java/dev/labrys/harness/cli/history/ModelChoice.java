package dev.labrys.harness.cli.history;

import dev.labrys.checker.model.Model;
import dev.labrys.checker.model.Models;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.TerminalEscaper;
import dev.labrys.history.History;
import dev.labrys.history.Operation;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The model given with `--model`. It is never guessed, because a history may be valid under one
/// compatible model and invalid under another.
final class ModelChoice {
  /// The number of operations examined to suggest models.
  private static final int SAMPLE_SIZE = 1000;

  /// The model named by the user, or null if there is none.
  private final @Nullable Model<?> selectedModel;

  private final KeyRule keys;

  /// @param name the name of a model, or null if none was given
  ModelChoice(@Nullable String name, KeyRule keys) {
    this.selectedModel = name == null ? null : named(name);
    this.keys = keys;
  }

  private static Model<?> named(String name) {
    try {
      return Models.named(name);
    } catch (IllegalArgumentException e) {
      throw new InvalidInputException(e);
    }
  }

  boolean isListAppend() {
    return selectedModel != null && selectedModel.name().equals("list-append");
  }

  Model<?> modelFor(History history) {
    Model<?> model = selectedModel;
    if (model == null) {
      throw CommandFailure.usage("--model is required; " + suggestion(history));
    }
    SortedSet<String> unsupported = functions(history);
    unsupported.removeAll(model.functions());
    if (!unsupported.isEmpty()) {
      throw CommandFailure.usage(
          "the model %s does not support %s (supported: %s); %s"
              .formatted(
                  model.name(),
                  TerminalEscaper.line(String.join(", ", unsupported)),
                  String.join(", ", new TreeSet<>(model.functions())),
                  suggestion(history)));
    }
    return model;
  }

  /// Returns a hint that lists the models compatible with `history`.
  String suggestion(History history) {
    List<Model<?>> compatible = compatibleModels(history);
    return compatible.isEmpty()
        ? "no model supports all of " + TerminalEscaper.line(String.join(", ", functions(history)))
        : compatible.stream()
            .map(Model::name)
            .collect(Collectors.joining(", ", "compatible models: ", ""));
  }

  private List<Model<?>> compatibleModels(History history) {
    SortedSet<String> functions = functions(history);
    History sample =
        new History(history.operations().subList(0, Math.min(SAMPLE_SIZE, history.size())));
    return Models.all().stream()
        .filter(model -> model.functions().containsAll(functions))
        .filter(model -> isCompatible(model, sample))
        .toList();
  }

  private boolean isCompatible(Model<?> model, History sample) {
    try {
      return Models.fitting(keys.apply(sample, model)).contains(model);
    } catch (CommandFailure e) {
      return false;
    }
  }

  private static SortedSet<String> functions(History history) {
    SortedSet<String> functions = new TreeSet<>();
    for (Operation operation : history.operations()) {
      functions.add(operation.function());
    }
    return functions;
  }
}
