package dev.labrys.harness.explain.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.spec.RegressionTest;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.explain.Reports;
import dev.labrys.harness.report.DiagramInspector;
import dev.labrys.harness.report.Story;
import dev.labrys.harness.report.StoryText;
import dev.labrys.harness.systemfile.Systems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the story of each bug's regression test with the `story.txt` beside it.
@Tag("night-bugs")
@Timeout(600)
final class KeptStoriesTest {

  /// `-Dbugs=REGEX` selects some of them.
  static Stream<String> bugs() {
    return Systems.all().stream()
        .flatMap(system -> system.bugs().stream())
        .map(bug -> bug.system() + "/" + bug.name())
        .filter(name -> name.matches(System.getProperty("bugs", ".*")))
        .filter(name -> Files.exists(regressionTest(name)));
  }

  /// Step functions in Go and Java, goroutines, tokio, and the patched JDK.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "etcd-raft/async-term",
        "microraft/commit-index",
        "hashicorp-raft/torn-vote",
        "openraft/late-flush",
        "zookeeper/lost-epoch"
      })
  @Tag("gate")
  void eachDriverReplaysARealBug(String bug, @TempDir Path folder) throws Exception {
    replay(bug, folder);
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void storyIsTheRecordedOneAndIsDrawnLegibly(String bug, @TempDir Path folder) throws Exception {
    if (!replay(bug, folder).getFirst().steps().isEmpty()) {
      try (DiagramInspector inspector = new DiagramInspector(folder)) {
        assertThat(inspector.defects(new RunFolder(folder).report())).isEmpty();
      }
    }
  }

  private static List<Story> replay(String bug, Path folder) throws IOException {
    Path file = regressionTest(bug);
    RegressionTest test = RegressionTest.read(file);
    Path golden = file.resolveSibling("story.txt");

    List<Story> stories =
        Reports.perform(
                Run.of(test.experiments(file).getFirst(), new RunFolder(folder), Samples.DRIVERS))
            .stories();

    Story story =
        stories.stream()
            .filter(each -> test.isFor(each.violation(), Optional.empty()))
            .findFirst()
            .orElseThrow(() ->
                new AssertionError(
                    "keep the test again: its first run shows "
                        + stories.stream().map(each -> each.violation().title()).toList()));
    // Stack frames depend on the toolchain.
    String text = StoryText.of(story).replaceAll("(?m)^\\s+(log: )?at .*\n| +$", "");
    if (Boolean.getBoolean("golden.rewrite")) {
      Files.writeString(golden, text);
    }
    assertThat(golden).as("review the change, then run `make stories`").hasContent(text);
    return stories;
  }

  private static Path regressionTest(String bug) {
    return Path.of("../../systems", bug.replace("/", "/bugs/"), "regression.json");
  }
}
