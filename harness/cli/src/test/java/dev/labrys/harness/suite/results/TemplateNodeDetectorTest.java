package dev.labrys.harness.suite.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TemplateNodeDetectorTest {
  @ParameterizedTest
  @ValueSource(strings = {"node.py", "store.yaml"})
  void placeholderIsNamedUntilItIsChangedOrUnused(String edited, @TempDir Path folder)
      throws IOException {
    CommandLineResult.in(folder, "systems", "new", "store", "--language", "python");
    Path system = folder.resolve("store/store.yaml");
    assertThat(TemplateNodeDetector.findBeside(system)).contains(Path.of("node.py"));

    Path file = system.resolveSibling(edited);
    Files.writeString(file, Files.readString(file).replace("node", "server"));

    assertThat(TemplateNodeDetector.findBeside(system)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"c, node.c", "python, node.py", "java, RaftNode.java"})
  void placeholderOfAnAdapterIsNamed(String language, String file, @TempDir Path project)
      throws IOException {
    Files.writeString(
        project.resolve("pom.xml"),
        "<project><groupId>g</groupId><artifactId>a</artifactId><version>1</version></project>");
    CommandLineResult.in(project, "systems", "new", "store", "--simulated", "--language", language);

    assertThat(TemplateNodeDetector.findBeside(project.resolve("store/store.yaml")))
        .contains(Path.of(file));
  }
}
