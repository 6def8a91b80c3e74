package dev.labrys.nemesis.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Checks that every example in the fault guide parses.
final class FaultsGuideTest {
  private static final Path GUIDE = Path.of("..", "docs", "reference", "faults.md");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```\\n(.*?)^```$");
  private static final Pattern PLAN = Pattern.compile("(?ms)^```yaml\\n(.*?)^```$");

  private final String guide;

  FaultsGuideTest() throws IOException {
    guide = Files.readString(GUIDE);
  }

  private List<String> found(Pattern pattern) {
    return pattern.matcher(guide).results().map((MatchResult each) -> each.group(1)).toList();
  }

  @Test
  void parsesScheduleExample() {
    assertThat(Plan.parse(found(BLOCK).get(1)).timedFaults()).hasSize(23);
  }

  @Test
  void parsesRandomFaultsExample() {
    assertThat(RandomFaults.parse(found(BLOCK).getFirst().strip())).hasSize(3);
  }

  @Test
  void parsesPlanExamples() throws IOException {

    assertThat(found(PLAN))
        .hasSize(2)
        .allSatisfy(yaml -> {
          assertThat(Plan.parse(yaml).steps()).isNotEmpty();
          assertThat(PlanSchemaTest.errors(yaml)).isEmpty();
        });
  }

  @Test
  void documentsAllStepFieldsAndConditions() {
    for (String task : PlanReader.TASKS) {
      assertThat(PlanReader.known(task)).allMatch(field -> guide.contains("`" + field + "`"));
    }
    assertThat(Condition.Kind.values())
        .filteredOn(kind -> kind != Condition.Kind.NOW)
        .allMatch(kind -> guide.contains("`" + kind));
  }
}
