package dev.labrys.harness.cli.scaffold;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class JavaScaffoldTest {
  private final SampleProject project;

  JavaScaffoldTest(@TempDir Path root) {
    project = new SampleProject(root);
  }

  @Test
  void printsItsProfileAndLeavesThePomUnchanged() throws IOException {
    project.writePom("pom.xml", "tiny", "");
    String pom = project.read("pom.xml");

    String output = project.join(".");

    assertThat(project.read("pom.xml")).isEqualTo(pom);
    assertThat(output).contains("<id>labrys</id>");
    assertThat(output + project.read("labrys/labrys.yaml"))
        .doesNotContain("@", project.root().toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"org.junit.Test", "org.junit.jupiter.api.Test", "org.testng.annotations.Test"})
  void usesTheTestFrameworkOfTheProject(String annotation) throws IOException {
    project.writePom("pom.xml", "tiny", "");
    project.write("src/test/java/OldTest.java", "import " + annotation + ";");

    String output = project.join(".");

    assertThat(project.read("labrys/src/test/java/labrys/RegressionTest.java"))
        .contains(annotation);
    assertThat(output).doesNotContain("junit");
  }

  @ParameterizedTest
  @CsvSource({"1.8, true", "11, true", "21, false"})
  void moduleBuildsInItsReactorForAtLeastJava17(String level, boolean isRaised) throws IOException {
    project.writePom(
        "pom.xml",
        "parent",
        """
        <modules><module>core</module></modules>
        <properties><level>%s</level><maven.compiler.source>${level}</maven.compiler.source></properties>
        """
            .formatted(level));
    project.writePom("core/pom.xml", "tiny", "");

    String output = project.join("core");

    assertThat(project.read("core/labrys/labrys.yaml")).contains("-pl 'core' -am", "{here}/../..");
    assertThat(output.contains("testRelease>17")).isEqualTo(isRaised);
  }

  @Test
  void warnsOfDefaultProfilesAndTestFilters() throws IOException {
    project.writePom(
        "pom.xml",
        "tiny",
        """
        <build><plugins><plugin>
          <artifactId>maven-surefire-plugin</artifactId><configuration><groups>a</groups></configuration>
        </plugin></plugins></build>
        <profiles><profile>
          <id>usual</id><activation><activeByDefault>true</activeByDefault></activation>
        </profile></profiles>
        """);

    assertThat(project.join(".")).contains("Activate usual", "only some tests");
  }

  @ParameterizedTest
  @ValueSource(strings = {"settings.gradle", "settings.gradle.kts"})
  void joinsGradleAsASubproject(String settings) throws IOException {
    project.write(settings, "// mine");
    project.write("src/main/java/Tiny.java", "");

    assertThat(project.join(".")).contains(settings, "include(\":labrys\")");

    assertThat(project.read(settings)).isEqualTo("// mine");
    assertThat(project.read("labrys/build.gradle")).contains("project(':')");
  }
}
