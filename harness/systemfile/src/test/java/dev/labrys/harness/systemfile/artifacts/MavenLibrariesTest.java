package dev.labrys.harness.systemfile.artifacts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import eu.maveniverse.maven.mima.context.ContextOverrides;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Resolves libraries from a file repository that `settings.xml` declares as the mirror.
final class MavenLibrariesTest {
  @TempDir private Path folder;

  @BeforeEach
  void publish() throws IOException {
    publish("app", dependency("core", "runtime") + dependency("unpublished", "test"));
    publish("core", "");
  }

  @Test
  void librariesAndTheirDependenciesComeFromTheMirror() throws IOException {
    assertThat(resolve("example:app:1", false))
        .containsExactly(
            folder.resolve("local/example/app/1/app-1.jar"),
            folder.resolve("local/example/core/1/core-1.jar"));
  }

  @Test
  void offlineModeUsesOnlyTheLocalRepository() throws IOException {
    List<Path> downloaded = resolve("example:core:1", false);

    assertThat(resolve("example:core:1", true)).isEqualTo(downloaded);
    assertThatThrownBy(() -> resolve("example:app:1", true)).hasMessageContaining("offline");
  }

  @Test
  void reportsMissingLibrary() {
    assertThatThrownBy(() -> resolve("example:missing:1", false))
        .hasMessageStartingWith("cannot resolve example:missing:1")
        .hasMessageContaining("Could not find artifact");
  }

  @Test
  void invalidSettingsAreReported() throws IOException {
    assertThatThrownBy(() -> resolve("example:app:1", "<settings><offline>"))
        .hasMessageStartingWith("cannot resolve example:app:1")
        .hasMessageContaining(folder.resolve("settings.xml").toString());
  }

  private List<Path> resolve(String library, boolean isOffline) throws IOException {
    return resolve(
        library,
        """
        <settings>
          <localRepository>%s</localRepository>
          <offline>%s</offline>
          <mirrors><mirror><id>test</id><mirrorOf>*</mirrorOf><url>%s</url></mirror></mirrors>
        </settings>
        """
            .formatted(folder.resolve("local"), isOffline, folder.resolve("remote").toUri()));
  }

  private List<Path> resolve(String library, String settings) throws IOException {
    Files.writeString(folder.resolve("settings.xml"), settings);
    // Without system properties, a maven.repo.local of the build can't override the settings.
    ContextOverrides.Builder overrides =
        ContextOverrides.create().withMavenUserHomeOverride(folder).systemProperties(Map.of());
    String path = new MavenLibraries(List.of(library), folder).resolve(overrides);
    return Arrays.stream(path.split(File.pathSeparator)).map(Path::of).toList();
  }

  private void publish(String artifact, String dependencies) throws IOException {
    Path version = Files.createDirectories(folder.resolve("remote/example/" + artifact + "/1"));
    Files.writeString(version.resolve(artifact + "-1.jar"), artifact);
    Files.writeString(
        version.resolve(artifact + "-1.pom"),
        """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <groupId>example</groupId><artifactId>%s</artifactId><version>1</version>
          <dependencies>%s</dependencies>
        </project>
        """
            .formatted(artifact, dependencies));
  }

  private static String dependency(String artifact, String scope) {
    return """
    <dependency>
      <groupId>example</groupId><artifactId>%s</artifactId><version>1</version><scope>%s</scope>
    </dependency>
    """
        .formatted(artifact, scope);
  }
}
