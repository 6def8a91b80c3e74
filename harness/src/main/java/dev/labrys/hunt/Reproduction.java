package dev.labrys.hunt;

import dev.labrys.cluster.Deployment;
import dev.labrys.experiment.Experiment;
import dev.labrys.experiment.RunFolder;
import dev.labrys.experiment.RunJudge;
import dev.labrys.experiment.Story;
import dev.labrys.report.RunReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A violation that others can see for themselves: the folder of its run, with its story and a
/// test.
///
/// @param folder of the run; its report, schedule and command are there as well
/// @param story the run in a few sentences
public record Reproduction(RunFolder folder, RunReport report, String story) {
  /// Writes the story and the test of a run with a violation into its folder.
  public static Reproduction write(Trials trials, Experiment experiment, Failure failure)
      throws IOException {
    RunFolder folder = trials.folder(experiment);
    RunReport report = RunJudge.judge(folder);
    if (experiment.cluster().deployment() == Deployment.SIMULATION) {
      Files.writeString(
          folder.likelihood(),
          new Likelihood(trials, experiment, failure).describe(report.run().durationNanos()));
      report = RunJudge.judge(folder);
    }
    String story = Story.of(report, folder);
    Path path = folder.path();
    Files.writeString(path.resolve("story.txt"), story);
    Files.writeString(
        path.resolve("ViolationTest.java"),
        """
        import static org.junit.jupiter.api.Assertions.assertNotEquals;

        import org.junit.jupiter.api.Test;

        /// Fails as long as %1$s can violate: %2$s.
        ///
        /// Run it in a checkout of Labrys, or with `labrys` in place of the launcher.
        final class ViolationTest {
          @Test
          void theClusterIsCorrect() throws Exception {
            String command =
                \"""
                %3$s
                \""";

            int exitCode = new ProcessBuilder("sh", "-c", command).inheritIO().start().waitFor();

            assertNotEquals(1, exitCode, "a violation was found again");
          }
        }
        """
            .formatted(
                report.run().system(),
                failure.property(),
                report.run().replay().replace("\\", "\\\\")));
    return new Reproduction(folder, report, story);
  }
}
