package dev.labrys.cli.history;

import dev.labrys.checker.model.Model;
import dev.labrys.checker.model.ModelDescription;
import dev.labrys.checker.model.Models;
import dev.labrys.cli.terminal.ExitCode;
import dev.labrys.cli.terminal.Terminal;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `labrys models`: lists and describes models.
@Command(
    name = "models",
    header = "List the available models, or describe one.",
    description =
        "A model is the sequential specification of an object, such as a register or a"
            + " queue. To check a history, choose a model that supports all of the functions"
            + " used in it.",
    footer = {
      "  # List all models",
      "  labrys models",
      "",
      "  # Show the functions of a model, with their inputs and outputs",
      "  labrys models queue"
    })
public final class ModelsCommand implements Callable<Integer> {
  private final Terminal terminal;

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "Model to describe. Default: list all models.")
  private @Nullable String name;

  public ModelsCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() {
    if (name == null) {
      list(Models.descriptions());
    } else {
      describe(ModelChoice.named(name));
    }
    return ExitCode.SUCCESS.code();
  }

  private void list(List<ModelDescription> models) {
    for (ModelDescription model : models) {
      terminal.print("%-16s %s%n".formatted(model.name(), model.summary()));
    }
  }

  private void describe(Model<?> model) {
    ModelDescription description =
        Models.descriptions().stream()
            .filter(candidate -> candidate.name().equals(model.name()))
            .findFirst()
            .orElseThrow();
    terminal.print("%s: %s%n%n".formatted(description.name(), description.summary()));
    terminal.print("  %-12s %-34s %s%n".formatted("function", "input", "output"));
    for (ModelDescription.Function function : description.functions()) {
      terminal.print(
          "  %-12s %-34s %s%n"
              .formatted(function.name(), orDash(function.input()), orDash(function.output())));
    }
    terminal.print(
        model.isKeyed()
            ? "%nEach key is a separate object and is checked independently.%n".formatted()
            : "%nAll operations are on one object; keys are part of its values.%n".formatted());
  }

  private static String orDash(String part) {
    return part.isEmpty() ? "-" : part;
  }
}
