package dev.labrys.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.model.ModelDescription;
import dev.labrys.checker.model.Models;
import dev.labrys.cli.terminal.CommandLineResult;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class ModelsCommandTest {
  private static final Path HERE = Path.of("");

  @Test
  void allModelsAreListed() {
    CommandLineResult result = CommandLineResult.in(HERE, "models");

    assertThat(result.exitCode()).isZero();
    assertThat(result.out().lines()).hasSameSizeAs(Models.all());
    for (ModelDescription model : Models.descriptions()) {
      assertThat(result.out()).contains(model.name() + " ", model.summary());
    }
  }

  @Test
  void describesFunctionsOfEveryModel() {
    for (ModelDescription model : Models.descriptions()) {
      CommandLineResult result = CommandLineResult.in(HERE, "models", model.name());

      assertThat(result.exitCode()).isZero();
      assertThat(result.out()).startsWith(model.name() + ": " + model.summary());
      for (ModelDescription.Function function : model.functions()) {
        assertThat(result.out()).contains("  " + function.name(), function.input());
      }
    }
  }

  @Test
  void suggestsSimilarModels() {
    CommandLineResult result = CommandLineResult.in(HERE, "models", "qeue");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("qeue", "did you mean queue");
  }
}
