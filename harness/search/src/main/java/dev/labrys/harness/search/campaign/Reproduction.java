package dev.labrys.harness.search.campaign;

import dev.labrys.checker.result.Violation;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.JsonFiles;
import dev.labrys.harness.engine.store.ReplayCommands;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.explain.ReportWriter;
import dev.labrys.harness.explain.story.SourceLines;
import dev.labrys.harness.report.Story;
import dev.labrys.harness.report.StoryText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// A saved run that reproduces a violation.
///
/// @param story a summary of the events that led to the violation
/// @param source the line of code that the violation names
public record Reproduction(
    Experiment experiment, RunFolder folder, Story story, Optional<SourceLines.Location> source) {
  private static final String STORY_FILE = "story.txt";
  private static final String NOT_REPEATED =
      "The saved run repeats the seed, but does not show this violation: the system is not"
          + " deterministic. See 'labrys systems check'.";

  /// Saves a run, and the stories of its violations as text.
  public static Reproduction write(RunExecutor executor, Experiment experiment, Violation violation)
      throws IOException {
    RunFolder folder = executor.folder(experiment);
    List<Story> stories = new ArrayList<>();
    for (Story each : executor.stories(folder)) {
      stories.add(
          each.violation().id().equals(violation.id())
              ? each.withNotes(ClientImpactCheck.notes(executor, experiment, folder, violation))
              : each);
    }
    Files.writeString(
        folder.path().resolve(STORY_FILE),
        stories.stream().map(StoryText::of).collect(Collectors.joining("\n")));
    // The violation's times and values differ after shrinking, and on a real cluster it may not
    // recur.
    Optional<Story> story =
        stories.stream().filter(each -> each.violation().id().equals(violation.id())).findFirst();
    SourceLines lines =
        Files.exists(folder.sourceLines())
            ? JsonFiles.read(folder.sourceLines(), SourceLines.class)
            : new SourceLines(Map.of());
    return new Reproduction(
        experiment,
        folder,
        story
            .map(Story::withoutContext)
            .orElseGet(() -> Story.of(violation).withNotes(List.of(NOT_REPEATED))),
        story.map(Story::violation).flatMap(lines::origin));
  }

  /// Adds hints to the story, and to its file and its page.
  Reproduction withHints(List<String> hints) throws IOException {
    Files.write(
        folder.path().resolve(STORY_FILE),
        hints.stream().map(hint -> "Hint: " + hint).toList(),
        StandardOpenOption.APPEND);
    JsonFiles.write(folder.hints(), new RunFolder.Hints(story.violation().id(), hints));
    ReportWriter.write(folder, RunResult.of(folder));
    return new Reproduction(experiment, folder, story.withHints(hints), source);
  }

  /// Returns the commands that repeat this run.
  public ReplayCommands replay() {
    return new ReplayCommands(experiment, folder);
  }
}
