package dev.labrys.cli.scaffold;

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

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "<profiles />",
        "<profiles><profile><id>other</id></profile></profiles>",
        "<!-- </profiles> --><name><![CDATA[</project>]]></name>",
        "<properties><profiles a=\"/>\">x</profiles></properties>"
      })
  void addsItsProfileAtTheTopLevel(String content) throws IOException {
    project.writePom("pom.xml", "tiny", content);

    project.join(".");

    Pom pom = Pom.read(project.root());
    assertThat(pom.values("profiles")).hasSize(1);
    assertThat(pom.values("profiles/profile/id")).endsWith("labrys");
    assertThat(project.read("pom.xml") + project.read("labrys/labrys.yaml"))
        .doesNotContain("@", project.root().toString());
  }

  @Test
  void keepsTheLayoutOfThePom() throws IOException {
    String start = "<project>\r\n\t<modelVersion/>\r\n\t<profiles>\r\n";
    String end = "\t</profiles>\r\n</project>";
    project.write("pom.xml", start + end);

    assertThat(Pom.read(project.root()).withProfile("<profile/>"))
        .isEqualTo(start + "\t\t<profile/>\r\n" + end);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"org.junit.Test", "org.junit.jupiter.api.Test", "org.testng.annotations.Test"})
  void usesTheTestFrameworkOfTheProject(String annotation) throws IOException {
    project.writePom("pom.xml", "tiny", "");
    project.write("src/test/java/OldTest.java", "import " + annotation + ";");

    project.join(".");

    assertThat(project.read("labrys/src/test/java/labrys/RegressionTest.java"))
        .contains(annotation);
    assertThat(project.read("pom.xml")).doesNotContain("junit");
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

    project.join("core");

    assertThat(project.read("core/labrys/labrys.yaml")).contains("-pl 'core' -am", "{here}/../..");
    assertThat(project.read("core/pom.xml").contains("testRelease>17")).isEqualTo(isRaised);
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

    project.join(".");

    assertThat(project.read(settings)).isEqualTo("// mine\ninclude(\":labrys\")\n");
    assertThat(project.read("labrys/build.gradle")).contains("project(':')");
  }
}
