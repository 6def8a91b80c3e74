package dev.labrys.hunt;

import dev.labrys.checker.finding.Violation;
import dev.labrys.experiment.RunChecker;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.store.Replay;
import dev.labrys.experiment.store.RunFolder;
import dev.labrys.report.RunReport;
import dev.labrys.report.Story;
import dev.labrys.report.StoryText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/// The artifacts that reproduce a violation: the run folder, a summary of the events, and a test.
///
/// @param folder the run folder, which also contains the report, the schedule and the command
/// @param story a summary of the events that led to the violation
public record Reproduction(RunFolder folder, RunReport report, String story) {
  /// Writes the story and the test of a run with a violation into its folder.

  public static Reproduction write(Trials trials, Experiment experiment, Violation violation)
      throws IOException {
    RunFolder folder = trials.folder(experiment);
    RunReport report = RunChecker.check(folder);
    // The violation's times and values differ after shrinking, and on a real cluster it may not
    // recur.
    String story = StoryText.of(report.story(violation.id()).orElseGet(() -> Story.of(violation)));
    Path path = folder.path();
    Files.writeString(path.resolve("story.txt"), story);
    Files.writeString(
        path.resolve("ViolationTest.java"), test(folder, report, experiment, violation));
    return new Reproduction(folder, report, story);
  }

  /// Returns the source code of a test that does not depend on the run folder.
  private static String test(
      RunFolder folder, RunReport report, Experiment experiment, Violation violation)
      throws IOException {
    String options =
        Replay.clusterOptions(experiment).stream()
            .map(option -> ", " + literal(option))
            .collect(Collectors.joining());
    return """
    import static org.junit.jupiter.api.Assertions.assertNotEquals;
    import static org.junit.jupiter.api.Assertions.assertTrue;

    import java.nio.file.Files;
    import java.nio.file.Path;
    import org.junit.jupiter.api.Test;
    import org.junit.jupiter.api.io.TempDir;

    /// Fails while %s still has this violation: %s.
    ///
    /// Set LABRYS to the path of the launcher if it is not found.
    final class ViolationTest {
      private static final String LABRYS = %s;

      private static final String EXPERIMENT =
          \"""
    %s      \""";

      @Test
      void theViolationIsGone(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("experiment.json"), EXPERIMENT);

        int exitCode =
            new ProcessBuilder(LABRYS, "replay", folder.toString(), "--trust"%s)
                .inheritIO()
                .start()
                .waitFor();

        assertNotEquals(1, exitCode, "a violation was found again");
        // A shrunk run may be too small to prove anything else, which is exit code 3.
        assertTrue(exitCode == 0 || exitCode == 3, "no verdict: exit code " + exitCode);
      }
    }
    """
        .formatted(
            report.run().system(),
            violation.title(),
            literal(Replay.launcher()),
            textBlock(Files.readString(folder.experiment())),
            options);
  }

  private static String literal(String text) {
    return '"' + escape(text) + '"';
  }

  private static String escape(String text) {
    return text.replace("\\", "\\\\").replace("\"", "\\\"");
  }

  private static String textBlock(String text) {
    return text.replace("\\", "\\\\").replace("\"\"\"", "\"\"\\\"").indent(6);
  }
}
