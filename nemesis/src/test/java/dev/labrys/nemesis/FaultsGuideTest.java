package dev.labrys.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.config.YamlReader;
import dev.labrys.record.FaultEffect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Checks that every example in the fault guide parses.
final class FaultsGuideTest {
  private static final Path GUIDE = Path.of("..", "docs", "reference", "faults.md");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```\\n(.*?)^```$");
  private static final Pattern PLAN = Pattern.compile("(?ms)^```yaml\\n(.*?)^```$");
  private static final Pattern FAULT = Pattern.compile("(?m)^\\| `([a-z-]+:[^`]*)` \\|");

  private final String guide;

  FaultsGuideTest() throws IOException {
    guide = Files.readString(GUIDE);
  }

  private List<String> found(Pattern pattern) {
    return pattern.matcher(guide).results().map((MatchResult each) -> each.group(1)).toList();
  }

  @Test
  void parsesEveryFaultInTable() {
    List<String> faults =
        found(FAULT).stream()
            .map(fault ->
                fault.replace("target=T", "target=leader").replace("layout=L", "layout=star"))
            .toList();

    assertThat(faults).hasSize(FaultKind.values().length);
    assertThat(faults).extracting(text -> Fault.parse(text).kind()).doesNotHaveDuplicates();
  }

  @Test
  void documentsTheEffectsOfEachFault() {
    for (FaultKind kind : FaultKind.values()) {
      Set<FaultEffect> effects = kind.example().effects();
      assertThat(guide.lines().filter(line -> line.startsWith("| `" + kind + ":")))
          .singleElement()
          .asString()
          .endsWith("| %s |".formatted(effects.isEmpty() ? "–" : Fault.join(effects)));
    }
    assertThat(FaultEffect.values()).allMatch(effect -> guide.contains("\n| " + effect + " | "));
  }

  @Test
  void parsesScheduleExample() {
    assertThat(Schedule.parse(found(BLOCK).get(1)).entries()).hasSize(23);
  }

  @Test
  void parsesRandomFaultsExample() {
    assertThat(RandomFaults.parse(found(BLOCK).getFirst().strip())).hasSize(3);
  }

  @Test
  void parsesPlanExamples() throws IOException {
    PlanSchema schema = PlanSchema.read();

    assertThat(found(PLAN))
        .hasSize(6)
        .allSatisfy(yaml -> {
          assertThat(Plan.parse(yaml).steps()).isNotEmpty();
          assertThat(schema.allows(YamlReader.read(yaml))).isTrue();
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

  @Test
  void documentsEveryGroup() {
    RandomFaults.groups()
        .forEach((name, kinds) ->
            assertThat(guide)
                .contains(
                    "| `%s` | %s |"
                        .formatted(
                            name,
                            kinds.stream()
                                .map("`%s`"::formatted)
                                .collect(Collectors.joining(", ")))));
  }
}
