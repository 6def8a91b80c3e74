package dev.labrys.experiment.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.finding.Violation;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.SystemUnderTest;
import dev.labrys.experiment.Run;
import dev.labrys.experiment.judge.RunChecker;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.store.RunFolder;
import dev.labrys.history.Seed;
import dev.labrys.hunt.Hunt;
import dev.labrys.hunt.Trials;
import dev.labrys.report.Story;
import dev.labrys.report.StoryText;
import dev.labrys.scenario.Swarm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Explains planted bugs, and checks that each story contains the step at which the bug acts.
final class StoriesTest {
  @TempDir private Path parent;
  private RunFolder folder;

  private Story story(String... settings) throws Exception {
    Experiment.ClusterPlan cluster =
        new Experiment.ClusterPlan(
            SystemUnderTest.DEFAULT, Deployment.SIMULATION, 3, List.of(settings));
    Trials trials = new Trials(parent, parent.resolve("registry"));
    Swarm swarm = new Swarm(cluster, OptionalInt.of(3), Run.capabilities(cluster));
    long deadline = System.nanoTime() + TimeUnit.HOURS.toNanos(1);
    Hunt.Found found =
        new Hunt(swarm, trials, new Seed(1), 500, deadline, true)
            .perform(1, _ -> {})
            .found()
            .getFirst();
    folder = trials.folder(found.experiment());
    return RunChecker.check(folder).story(found.violation().id()).orElseThrow();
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
        "reads-skip-read-index | serves a read",
        "reads-locally | Client \\d+: .* returns"
      })
  void theLastStepShowsTheBug(String mutant, String pattern) throws Exception {
    Story story = story("mutant=" + mutant);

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
  void theLogsShowAnEntryOfAnEarlierTermBeingCommitted() throws Exception {
    Story story = story("mutant=commits-old-terms");

    Story.Step last = steps(story).getLast();
    Story.Replica leader = last.replicas().get(last.node() - 1);
    assertThat(leader.role()).isEqualTo("leader");
    assertThat(leader.log().get(story.indexes().indexOf(leader.commit())))
        .isBetween(1L, leader.term() - 1);
    assertThat(StoryText.of(story)).contains("Figure 8", "index", "(%d)".formatted(leader.term()));
  }

  @Test
  void aLivelockIsShownAsItsCycleWithTheErrorsOfClients() throws Exception {
    Story story = story("mutant=fixed-election-timeout");

    assertThat(steps(story))
        .filteredOn(step -> step.kind() == Story.Kind.REPEATED)
        .anyMatch(step -> step.text().contains("times out"))
        .anyMatch(step -> step.text().contains("denies it"));
    assertThat(steps(story).getLast().replicas())
        .noneMatch(replica -> replica.role().equals("leader"));
    assertThat(story.notes()).anyMatch(note -> note.startsWith("Client operations"));
  }

  @Test
  void withoutEventsTheStoryHasTheOperationsAndEndsAtTheViolation() throws Exception {
    Violation violation = story("mutant=reads-locally").violation();
    Files.delete(folder.events());

    Story story = RunChecker.check(folder).stories().getFirst();

    assertThat(story.messages()).isEmpty();
    assertThat(steps(story))
        .anyMatch(step -> step.text().contains("lead term"))
        .allMatch(step -> step.nanos() <= violation.timeNanos());
    assertThat(steps(story).getLast().text()).startsWith("Client");
  }

  @Test
  void aDamagedEventFileIsIgnored() throws Exception {
    Violation violation = story("mutant=commits-old-terms").violation();
    byte[] events = Files.readAllBytes(folder.events());

    for (int length : List.of(0, 5, events.length / 2)) {
      Files.write(folder.events(), Arrays.copyOf(events, length));
      Story.Step last = steps(RunChecker.check(folder).stories().getFirst()).getLast();

      assertThat(last.nanos()).isEqualTo(violation.timeNanos());
      assertThat(last.text()).isEqualTo("Own-Term Commitment is violated.");
    }
  }
}
