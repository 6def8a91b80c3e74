package dev.labrys.harness.cli.scaffold;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs a regression test with the project's own tools. The library decides whether reads are
/// stale.
@Tag("night-languages")
@Timeout(600)
final class JoinedProjectTest {
  private static final String JAVA_8 =
      """
      <properties>
        <maven.compiler.source>8</maven.compiler.source>
        <maven.compiler.target>8</maven.compiler.target>
      </properties>
      """;
  private static final String LIBRARY = "src/main/java/tiny/Tiny.java";
  private static final String TEST_FILE = "labrys/testdata/labrys/stale.json";
  private static final String TEST =
      """
      {
        "labrys-test": 4, "cause": null, "invariant": null,
        "finding": "{finding: stale-read}", "description": "a stale read",
        "system": "../../labrys.yaml", "label": "labrys", "known": [],
        "seeds": 1, "measured": {"failed": 1, "runs": 1},
        "plans": [{
          "name": "isolate", "shrunk": false, "seed": 1, "nodes": 3, "settings": [],
          "load": {
            "workload": "register", "clients": "3", "rate": "100", "route": "own-node",
            "time": "4s", "client-timeout": "400ms"
          },
          "nemesis": {
            "recovery-nanos": 2400000000,
            "faults": "plan: [{fault: 'isolate:target=leader', at: 400ms, for: 600ms}]"
          }
        }]
      }
      """;

  private final SampleProject project;

  JoinedProjectTest(@TempDir Path root) {
    project = new SampleProject(root);
  }

  @Test
  void mavenFailsUntilTheBugIsFixed() throws Exception {
    project.writePom("pom.xml", "tiny", JAVA_8);
    joinJavaLibrary(LIBRARY);

    assertThat(project.run(1, "mvn -B verify")).contains("stale.json failed with exit code 1");
    project.replace(LIBRARY, "true", "false");
    assertThat(project.run(0, "mvn -B verify")).contains("Tests run: 1, Failures: 0");
  }

  @Test
  void mavenModuleUsesItsUninstalledSibling() throws Exception {
    project.writePom(
        "pom.xml", "parent", "<packaging>pom</packaging><modules><module>core</module></modules>");
    project.writePom("core/pom.xml", "tiny", JAVA_8);
    joinJavaLibrary("core/" + LIBRARY);

    assertThat(project.run(1, "mvn -B verify"))
        .contains("stale.json failed with exit code 1", "stale read")
        .doesNotContain("NoClassDefFoundError");
  }

  @Test
  void unittestFailsUntilTheBugIsFixedAndWithoutLabrys() throws Exception {
    project.write("pyproject.toml", "");
    project.write("src/tiny.py", "READS_LOCALLY = True");
    project.join(".");
    project.replace("labrys/node.py", "import labrys", "import labrys, tiny");
    project.replace(
        "labrys/node.py", "self.settings[\"reads\"] == \"local\"", "tiny.READS_LOCALLY");
    project.write(TEST_FILE, TEST);
    String unittest = "python3 -B -m unittest discover -s labrys";

    assertThat(project.run(1, unittest)).contains("stale.json failed with exit code 1");
    project.replace("src/tiny.py", "True", "False");
    assertThat(project.run(0, unittest)).contains("Ran 1 test").doesNotContain("skipped");
    assertThat(project.run(1, "LABRYS=typo " + unittest)).contains("typo was not found");
  }

  @Test
  void freshCloneBuildsWithoutLabrys() throws Exception {
    project.write("original/go.mod", "module tiny\ngo 1.21\n");
    project.write("original/tiny.go", "package tiny\n");
    project.join("original");

    project.run(
        0, "(cd original && git init && git add . && git checkout-index -a --prefix=../clone/)");
    project.run(
        0, "(rm -r original && test -z \"$(find clone -type l)\" && cd clone/labrys && go vet .)");
  }

  private void joinJavaLibrary(String file) throws IOException {
    project.write(
        file, "package tiny; public class Tiny { public static boolean readsLocally = true; }");
    project.paste(project.join("."));
    project.replace(
        "labrys/src/test/java/labrys/RaftNode.java",
        "if (readsLocally",
        "if (tiny.Tiny.readsLocally");
    project.write(TEST_FILE, TEST);
  }
}
