package dev.labrys.tools.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BuildTest {
  @TempDir private Path folder;

  /// A test with any other tag would never run.
  @Test
  void everyTagBelongsToATier() throws IOException {
    String night = Files.readString(Checkout.ROOT.resolve(".ci/night"));
    List<String> areas = List.of(night.split("areas=\\(")[1].split("\\)")[0].split(" "));
    Pattern tag = Pattern.compile("@Tag\\(\"(.*)\"\\)");
    List<String> tags = new ArrayList<>(List.of("lint", "gate"));
    areas.stream()
        .filter(area -> !List.of("suite", "dqlite", "kubernetes").contains(area))
        .forEach(area -> tags.add("night-" + area));

    assertThat(
            Checkout.files(".java").stream()
                .flatMap(file -> tag.matcher(Checkout.text(file).orElseThrow()).results())
                .map(match -> match.group(1)))
        .hasSameElementsAs(tags);
    assertThat(Checkout.ROOT.resolve(".github/workflows/night.yml"))
        .content()
        .contains("area: " + areas);
  }

  /// A bare name is looked up on the PATH, whose Java may be too old. Scripts are given the JDK.
  @Test
  void buildStartsOnlyProgramsOfItsOwnJdk() {
    Pattern command = Pattern.compile("<executable>(.*)</executable>\\s*(.*)");

    assertThat(
            Checkout.files("pom.xml").stream()
                .flatMap(pom -> command.matcher(Checkout.text(pom).orElseThrow()).results())
                .filter(found -> !found.group(1).equals("mdbook")))
        .isNotEmpty()
        .allMatch(found ->
            found.group(1).startsWith("${java.home}/bin/")
                || (found.group(1).endsWith(".sh") && found.group(2).contains("${java.home}")));
  }

  @Test
  @Tag("night-release")
  void analysisCoversClassesThatAreAlreadyCompiled() throws Exception {
    String parent = Files.readString(Checkout.ROOT.resolve("pom.xml"));
    Files.writeString(folder.resolve("pom.xml"), parent);
    Path module = folder.resolve("sample");
    Files.writeString(
        Files.createDirectories(module.resolve("src/main/java/sample")).resolve("Bad.java"),
        """
        package sample;
        @org.jspecify.annotations.NullMarked
        class Bad { String name() { return null; } }
        """);
    Path pom = module.resolve("pom.xml");
    Files.writeString(
        pom,
        """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <parent><groupId>dev.labrys</groupId><artifactId>labrys</artifactId><version>%s</version></parent>
          <artifactId>sample</artifactId>
          <dependencies>
            <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
          </dependencies>
        </project>
        """
            .formatted(parent.split("</?version>")[1]));
    Map<String, String> environment =
        Map.of("MAVEN_OPTS", Files.readString(Checkout.ROOT.resolve(".mvn/jvm.config")));

    maven(0, pom, environment, "compile");

    assertThat(maven(1, pom, environment, "-Panalysis", "compile")).contains("[NullAway]");
  }

  @Test
  @Tag("night-release")
  void saysHowToGetMissingJdk() throws Exception {
    Path pom = Checkout.ROOT.resolve("pom.xml");

    assertThat(maven(1, pom, Map.of(), "-Djava.version=17.0.1", "-N", "validate"))
        .contains("needs a JDK 25", "run ./labrys");
    maven(0, pom, Map.of(), "-N", "validate");
  }

  private String maven(int exitCode, Path pom, Map<String, String> environment, String... arguments)
      throws Exception {
    ProcessBuilder builder = new ProcessBuilder("mvn", "-B", "-f", pom.toString());
    builder.command().addAll(List.of(arguments));
    builder.environment().putAll(environment);
    Path log = folder.resolve("log");
    int actual = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start().waitFor();
    String output = Files.readString(log);
    assertThat(actual).as(output).isEqualTo(exitCode);
    return output;
  }
}
