package dev.labrys.harness.explain.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.MalformedRunException;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.explain.Reports;
import dev.labrys.harness.report.Story;
import dev.labrys.harness.report.StoryText;
import dev.labrys.history.record.RunFiles;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that the story of each stored run contains the step at which its planted bug acts. The
/// runs are the folders of `labrys hunt --set mutant=NAME --nodes 3 --fail-fast`, without their
/// reports.
final class ViolationStoryBuilderTest {
  @TempDir private Path folder;

  /// Checks a copy of the stored run in which a planted bug was found.
  private Story story(String mutant) throws Exception {
    Path stored = Path.of(ViolationStoryBuilderTest.class.getResource(mutant).toURI());
    try (Stream<Path> files = Files.list(stored)) {
      for (Path file : files.toList()) {
        Files.copy(file, folder.resolve(file.getFileName()));
      }
    }
    return Reports.of(new RunFolder(folder)).stories().getFirst();
  }

  private static List<Story.Step> steps(Story story) {
    return story.withoutContext().steps();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "counts-rejected-votes | receives a denied vote .* becomes the leader",
        "commits-old-terms | moves its commit index",
        "no-fsync | restarts with .* Before the crash, it had",
        "commits-unmatched-entries | receives .*AppendEntries .* moves its commit index",
        "reads-skip-read-index | serves \\w+ read",
        "reads-locally | Client \\d+: .* returns"
      })
  void showsBugInLastStep(String mutant, String pattern) throws Exception {
    Story story = story(mutant);

    assertThat(steps(story))
        .hasSizeBetween(3, 15)
        .isSortedAccordingTo(Comparator.comparingLong(Story.Step::order));
    assertThat(steps(story).getLast().kind()).isEqualTo(Story.Kind.VIOLATION);
    assertThat(steps(story).getLast().text()).containsPattern(pattern);
    assertThat(steps(story)).anyMatch(step -> step.text().contains("becomes the leader"));
    assertThat(story.steps()).anyMatch(step -> step.kind() == Story.Kind.CONTEXT);
    assertThat(story.messages())
        .isNotEmpty()
        .allMatch(message -> message.received() < 0 || message.sent() < message.received());
  }

  @Test
  void showsCommitOfEarlierTermInLogs() throws Exception {
    Story story = story("commits-old-terms");

    Story.Step last = steps(story).getLast();
    Story.Replica leader = last.replicas().get(last.node() - 1);
    assertThat(leader.role()).isEqualTo("leader");
    assertThat(leader.log().get(story.indexes().indexOf(leader.commit())))
        .isBetween(1L, leader.term() - 1);
    assertThat(StoryText.of(story)).contains("Figure 8", "index", "(%d)".formatted(leader.term()));
  }

  @Test
  void showsLivelockAsCycleWithClientErrors() throws Exception {
    Story story = story("fixed-election-timeout");

    assertThat(steps(story))
        .filteredOn(step -> step.kind() == Story.Kind.REPEATED)
        .anyMatch(step -> step.text().contains("times out"))
        .anyMatch(step -> step.text().contains("denies it"));
    assertThat(steps(story).getLast().replicas())
        .noneMatch(replica -> replica.role().equals("leader"));
    assertThat(story.notes()).anyMatch(note -> note.startsWith("Client operations"));
  }

  @Test
  void usesOperationsIfNodesReportNoEvents() throws Exception {
    Violation violation = story("reads-locally").violation();

    Story story = storyWithoutEvents();

    assertThat(story.messages()).isEmpty();
    assertThat(steps(story))
        .anyMatch(step -> step.text().contains("lead term"))
        .allMatch(step -> step.nanos() <= violation.timeNanos());
    assertThat(steps(story).getLast().text()).startsWith("Client");
  }

  @Test
  void showsThatANodeHadExitedIfNodesReportNoEvents() throws Exception {
    Story _ = story("reads-locally");
    Path history = RunFiles.in(folder).history();
    String exit =
        """
        "label":"Exited","value":{"node":"n1","exit":{"code":1,"isMemoryKill":false,\
        "output":"","start":1,"wasStopping":false}},"time":0}\
        """;
    Files.writeString(
        history, Files.readString(history).replaceFirst("\"label\":\"Polled\".*", exit));

    Story story = storyWithoutEvents();

    assertThat(StoryText.of(story))
        .contains("Inconsistent history", "0.000 s  n1 is seen to have exited.");
    assertThat(steps(story).getFirst().replicas().getFirst().role()).isEqualTo("down");
  }

  @Test
  void frequentFaultHidesNeitherItsFirstOccurrenceNorAnotherKind() throws Exception {
    StringBuilder plan = new StringBuilder("3s..3010ms pause:target=n1\n");
    for (int millis = 1000; millis < 15_000; millis += 100) {
      plan.append("%dms..%dms latency:target=n1\n".formatted(millis, millis + 10));
    }
    runUntilAStaleRead(plan.toString());

    assertThat(StoryText.of(storyWithoutEvents()))
        .contains("1.000 s  Messages from n1 are delayed", "3.000 s  n1 is paused");
  }

  @ParameterizedTest
  @CsvSource({"HEALED, true", "FAILED, false"})
  void faultHasADurationOnlyIfItWasHealed(String phase, boolean hasDuration) throws Exception {
    runUntilAStaleRead("3s..3010ms pause:target=n1\n");
    Path history = RunFiles.in(folder).history();
    Files.writeString(history, Files.readString(history).replace("HEALED", phase));

    String story = StoryText.of(storyWithoutEvents());

    assertThat(story).contains("n1 is paused");
    assertThat(story.contains("That lasts for")).as(story).isEqualTo(hasDuration);
  }

  private void runUntilAStaleRead(String faults) throws IOException {
    String plan = "0s..20s isolate:target=n3,direction=both\n" + faults;
    // So few operations that the stale read comes many seconds after the write.
    Experiment experiment =
        new Experiment(
            "sparse",
            1,
            new ClusterPlan("labrys-raft", Deployment.SIMULATION, 3, Settings.of("reads=local")),
            new Experiment.Load(
                "register:keys=1",
                3,
                1,
                Duration.ofSeconds(30),
                Duration.ofSeconds(2),
                Client.Routing.OWN_NODE),
            new Experiment.NemesisPlan(Plan.parse(plan), Duration.ofSeconds(5)));
    Run.of(experiment, new RunFolder(folder), Samples.DRIVERS).perform();
  }

  @Test
  void transactionShowsOnlyTheKeysThatMatter() throws Exception {
    Experiment experiment =
        new Experiment(
            "transactions",
            1,
            new ClusterPlan("labrys-raft", Deployment.SIMULATION, 3, Settings.of("reads=local")),
            new Experiment.Load(
                "list-append",
                6,
                300,
                Duration.ofSeconds(5),
                Duration.ofSeconds(2),
                Client.Routing.OWN_NODE),
            new Experiment.NemesisPlan(Plan.NONE, Duration.ofSeconds(5)));
    Run.of(experiment, new RunFolder(folder), Samples.DRIVERS).perform();

    assertThat(StoryText.of(storyWithoutEvents()))
        .contains(
            "operation 19 read list 3 and did not see element 52, which operation 17 appended",
            "txn is operation 17, and includes [[:append, 3, 52]], ",
            "txn is operation 19, and returns [[:r, 3, [45, 46]]], ");
  }

  private Story storyWithoutEvents() throws Exception {
    RunFiles files = RunFiles.in(folder);
    Files.delete(files.nodeEvents());
    Files.writeString(
        files.history(),
        Files.readString(files.history()).replaceFirst("\"nodeEvents\":\\d+", "\"nodeEvents\":0"));
    return Reports.of(new RunFolder(folder)).stories().getFirst();
  }

  @Test
  void aPageThatCannotBeWrittenDoesNotLoseTheVerdict() throws Exception {
    Files.createDirectories(folder.resolve("report.html/in-the-way"));

    assertThat(story("no-fsync").violation().kind().isSafety()).isTrue();
  }

  @Test
  void aSavedRunMustNotLinkToOtherFolders(@TempDir Path other) throws Exception {
    Files.createSymbolicLink(folder.resolve("nodes"), other);

    assertThatThrownBy(() -> story("no-fsync")).isInstanceOf(MalformedRunException.class);
  }
}
