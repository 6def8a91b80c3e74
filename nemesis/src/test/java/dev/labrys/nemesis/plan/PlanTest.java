package dev.labrys.nemesis.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.labrys.history.Seed;
import dev.labrys.nemesis.ScheduleRecorder;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the semantics of plans without a cluster.
final class PlanTest {
  private static final long SECOND = 1_000_000_000L;
  private static final Seed SEED = new Seed(7);

  private static Plan schedule(String yaml) {
    Plan plan = Plan.parse(yaml);
    assertThat(Plan.parse(plan.text())).as("round trip").isEqualTo(plan);
    return ScheduleRecorder.record(plan, SEED);
  }

  private static void assertMeans(String yaml, String... lines) {
    assertThat(schedule(yaml).text().lines()).containsExactly(lines);
  }

  @Test
  void runsStepsSequentially() {
    assertMeans(
        """
        plan:
          - wait: 5s
          - fault: kill:target=n1
            for: 2s
          - fault: split:layout=halves
            for: 3s
        """,
        "5s..7s kill:target=n1",
        "7s..10s split:layout=halves");
  }

  @Test
  void waitsForStartTimeUnlessPassed() {
    assertMeans(
        """
        plan:
          - at: 5s
            fault: kill:target=n1
            for: 2s
          - at: 6s
            fault: kill:target=n2
            for: 1s
        """,
        "5s..7s kill:target=n1",
        "7s..8s kill:target=n2");
  }

  @Test
  void nestedStepsOverlapTheirFault() {
    assertMeans(
        """
        plan:
          - fault: latency:target=all,delay=200ms,jitter=50ms
            for: 20s
            during:
              - wait: 5s
              - fault: pause:target=leader
                for: 2s
              - fault: pause:target=n1
                for: 15s
          - fault: cut:links=n2>n1
            during:
              - fault: kill:target=n3
                for: 4s
        """,
        "0s..20s latency:target=all,delay=200ms,jitter=50ms,direction=outbound",
        "5s..7s pause:target=leader",
        "7s..22s pause:target=n1",
        "22s..26s cut:links=n2>n1",
        "22s..26s kill:target=n3");
  }

  @Test
  void parallelStepsStartTogether() {
    assertMeans(
        """
        plan:
          - together:
              - fault: kill:target=n1
                for: 2s
              - steps:
                  - wait: 1s
                  - fault: kill:target=n2
                    for: 3s
          - fault: pause:target=n3
            for: 1s
        """,
        "0s..2s kill:target=n1",
        "1s..4s kill:target=n2",
        "4s..5s pause:target=n3");
  }

  @Test
  void stepsCanRepeat() {
    assertMeans(
        """
        plan:
          - fault: kill:target=n1
            for: 1s
            repeat: 2
            every: 3s
          - fault: kill:target=n2
            for: 1s
            repeat: 2
            quiet: 500ms
          - steps:
              - {fault: pause:target=n3, for: 1s}
              - wait: 1s
            until: 9s
        """,
        "0s..1s kill:target=n1",
        "3s..4s kill:target=n1",
        "4s..5s kill:target=n2",
        "5500ms..6500ms kill:target=n2",
        "6500ms..7500ms pause:target=n3",
        "8500ms..9500ms pause:target=n3");
  }

  @Test
  void endHealsAllButPermanentFaults() {
    assertMeans(
        """
        plan:
          - fault: split:layout=star
            for: rest-of-plan
          - fault: kill:target=n1
            for: 2s
            repeat: 100
            quiet: 1s
        end:
          at: 7s
          permanent: isolate:target=minority,direction=both
          quiet: 20s
        """,
        "0s..7s split:layout=star",
        "0s..2s kill:target=n1",
        "3s..5s kill:target=n1",
        "6s..7s kill:target=n1",
        "7s.. isolate:target=minority,direction=both");
  }

  @Test
  void endsWithLastStepByDefault() {
    Plan plan =
        Plan.parse(
            """
            plan:
              - {fault: split:layout=star, for: rest-of-plan}
              - wait: 3s
            """);

    assertThat(ScheduleRecorder.record(plan, SEED).text()).isEqualTo("0s..3s split:layout=star\n");
    assertThat(plan.ending()).isEqualTo(Plan.Ending.DEFAULT);
  }

  @Test
  void permanentFaultsMustLeaveAMajority() {
    Plan.Ending few =
        Plan.parse(
                "plan: [{wait: 1s}]\n"
                    + "end: {permanent: [\"kill:target=leader/n1+n2\", \"cut:links=n1>n3\"]}")
            .ending();

    few.requireMajority(7);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> few.requireMajority(5))
        .withMessage("the permanent faults may affect 3 of 5 nodes, which leaves no majority");
    Plan.Ending.DEFAULT.requireMajority(1);
  }

  @Test
  void clientsCannotBeCutOffPermanently() {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> Plan.parse("plan: [{wait: 1s}]\nend: {permanent: 'cut-clients:target=n1'}"))
        .withMessageContaining("cut-clients can't be permanent");
  }

  @Test
  void drawsDurationsFromSeed() {
    Plan plan =
        Plan.parse(
            """
            plan:
              - fault: kill:target=one
                for: 1s..3s
                repeat: 50
                quiet: 10ms..20ms
            """);

    Plan drawn = ScheduleRecorder.record(plan, SEED);
    assertThat(drawn)
        .isEqualTo(ScheduleRecorder.record(plan, SEED))
        .isNotEqualTo(ScheduleRecorder.record(plan, new Seed(8)));
    assertThat(drawn.timedFaults())
        .hasSize(50)
        .allMatch(each -> each.endNanos() - each.startNanos() >= SECOND)
        .allMatch(each -> each.endNanos() - each.startNanos() <= 3 * SECOND);
    for (int i = 1; i < 50; i++) {
      assertThat(
              drawn.timedFaults().get(i).startNanos() - drawn.timedFaults().get(i - 1).endNanos())
          .isBetween(SECOND / 100, SECOND / 50);
    }
  }

  @Test
  void mixFollowsWeights() {
    Plan drawn =
        schedule(
            """
            plan:
              - mix:
                  - {weight: 3, fault: kill:target=n1, for: 1s}
                  - {fault: pause:target=n1, for: 1s}
                repeat: 4000
            """);

    assertThat(drawn.timedFaults()).hasSize(4000);
    assertThat(
            drawn.timedFaults().stream()
                .filter(each -> each.fault().kind() == FaultKind.KILL)
                .count())
        .isBetween(2850L, 3150L);
  }

  @Test
  void addingStepDoesNotChangeOtherDraws() {
    String drawn = "- {fault: kill:target=one, for: 1s..3s, repeat: 5, quiet: 1s..2s}";
    String alone = "plan:\n  - together:\n    " + drawn + "\n    - wait: 1s";
    String not =
        "plan:\n  - together:\n    " + drawn + "\n    - {fault: split:layout=halves, for: 1s..9s}";

    assertThat(schedule(not).timedFaults()).containsAll(schedule(alone).timedFaults());
  }

  @Test
  void randomFaultsAreSelectedByName() {
    Plan drawn =
        schedule(
            """
            plan:
              - wait: 10s
              - faults: isolate,kill:target=leader,interval=1s,duration=2s..3s
                for: 60s
              - fault: pause:target=n1
                for: 1s
            """);

    assertThat(drawn.timedFaults())
        .filteredOn(each -> each.fault().kind() == FaultKind.KILL)
        .isNotEmpty();
    assertThat(drawn.timedFaults())
        .filteredOn(each -> each.fault().kind() == FaultKind.ISOLATE)
        .isNotEmpty();
    assertThat(drawn.timedFaults().getLast())
        .isEqualTo(new TimedFault(70 * SECOND, 71 * SECOND, Fault.parse("pause:target=n1")));
    assertThat(drawn.timedFaults()).allMatch(each -> each.startNanos() >= 10 * SECOND);
    assertThat(drawn.timedFaults().subList(0, drawn.timedFaults().size() - 1))
        .allMatch(each -> each.endNanos() < 70 * SECOND);
  }

  @Test
  void collectsFaultsOfAllSteps() {
    Plan plan =
        Plan.parse(
            """
            plan:
              - together:
                  - {fault: kill:target=n1, for: 1s}
                  - mix:
                      - {fault: pause:target=n1, for: 1s, when: election}
                      - {faults: power-loss, for: 9s}
            end: {permanent: ["stop:target=n1"]}
            """);

    assertThat(plan.faults())
        .extracting(Fault::toString)
        .contains("kill:target=n1", "pause:target=n1", "power-loss:target=all", "stop:target=n1");
    assertThat(Plan.parse(plan.text())).isEqualTo(plan);
  }

  @Test
  void instantaneousRepetitionsTerminate() {
    assertThat(
            schedule("plan: [{wait: 0s, repeat: 100000}, {fault: split:layout=star, for: 1s}]")
                .timedFaults()
                .getFirst()
                .startNanos())
        .isGreaterThan(99 * SECOND);
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            schedule(
                """
                plan:
                - {steps: [{wait: 0s}], repeat: 100000, until: 200000s}
                - {wait: 1ms, until: 100h}
                """))
        .withMessageStartingWith("the plan reached its limit");
  }

  @Test
  @Tag("gate")
  void acceptsLongFilesAndRejectsDeepNesting() {
    String steps =
        String.join(
            "", IntStream.range(0, 9_999).mapToObj(_ -> "- {wait: 1s, until: 1s}\n").toList());

    assertThat(schedule("plan:\n" + steps + "- {fault: kill:target=n1, for: 1s}\n").timedFaults())
        .hasSize(1);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Plan.parse("plan:\n" + steps + steps))
        .withMessageContaining("at most 10000 steps");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Plan.parse("plan: " + "[".repeat(100_000)))
        .withMessageContaining("levels of nesting");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PlanReader.read(" ".repeat(2_000_000), Duration.ZERO))
        .withMessageContaining("characters");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "plan: [{wait: 1s}]",
        "plan: [{wait: 0s..1s, at: 3s, repeat: 3, every: 5s, quiet: 1s..2s, until: 9s}]",
        "plan: [{wait: 1s, when: uncommitted=3, within: 10s}]",
        "plan: [{fault: \"isolate:target=one,direction=both\", for: rest-of-plan}]",
        "{\"plan\": [{\"faults\": \"kill\", \"for\": \"1s\"}], \"end\": {\"at\": \"60s\"}}"
      })
  void parsesPlans(String yaml) {
    Plan plan = Plan.parse(yaml);

    assertThat(plan.steps()).hasSize(1);
    assertThat(Plan.parse(plan.text())).isEqualTo(plan);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      quoteCharacter = '`',
      textBlock =
          """
          `` @ line 1: the document is empty
          plan @ line 1: expected fields
          end: {} @ line 1: the field 'plan' is missing
          plan: [] @ line 1: expected a list of steps
          plan: [{wait: 1s}]\\nfinish: 3s @ line 2: unknown field 'finish'; expected one of end, plan
          plan:\\n- kill:target=n1 @ line 2: expected fields
          plan:\\n- wait: 1s\\n- for: 1s @ line 3: a step needs exactly one of fault, wait, steps, together, mix, faults, but has none
          plan:\\n- wait: 1s\\n  fault: kill:target=n1 @ line 2: a step needs exactly one of fault, wait, steps, together, mix, faults, but has fault and wait
          plan:\\n- fault: kill:target=n1 @ line 2: the fault needs an end
          plan:\\n- fault: kill:target=n1\\n  for: long @ line 3: for: expected a duration
          plan:\\n- fault: kill:target=n1\\n  for: 3s..1s @ line 3: for: expected a duration or a range
          plan:\\n- fault: kill:target=n1\\n  for: 0s..1s @ line 3: for: expected a positive duration
          plan:\\n- fault: murder @ line 2: fault: "murder" is not a fault; faults are
          plan:\\n- fault: [1] @ line 2: expected a string
          plan:\\n- wait: 1s\\n  when: Tuesday @ line 3: when: "Tuesday" is not a condition; expected election
          plan:\\n- wait: 1s\\n  when: now @ line 3: when: "now" is not a condition
          plan:\\n- wait: 1s\\n  when: election=2 @ line 3: when: "election=2" is not a condition
          plan:\\n- wait: 1s\\n  when: operations=0 @ line 3: when: only uncommitted and operations take a count
          plan:\\n- wait: 1s\\n  within: 3s @ line 2: 'within' requires a condition
          plan:\\n- wait: 1s\\n  every: 3s @ line 2: 'every' and 'quiet' require a repeated step
          plan:\\n- wait: 1s\\n  repeat: 0 @ line 3: expected a whole number from 1 to 100000
          plan:\\n- wait: 1s\\n  at: -3s @ line 3: at: expected a duration
          plan:\\n- wait: 1s\\n  weight: 2 @ line 3: unknown field 'weight'
          plan:\\n- wait: 1s\\n  for: 2s @ line 3: unknown field 'for'
          plan:\\n- mix:\\n  - wait: 1s\\n    weight: 1001 @ line 4: expected a whole number
          plan:\\n- mix: @ line 2: expected a list of steps
          plan:\\n- faults: kill @ line 2: the field 'for' is missing
          plan:\\n- faults: famine\\n  for: 1s @ line 2: faults: "famine" is not a fault
          plan: [{wait: 1s}]\\nend:\\n  permanent: kill:target=majority @ line 3: permanent: kill:target=majority can't be permanent
          plan: [{wait: 1s}]\\nend:\\n  permanent: split:layout=halves @ line 3: permanent: split:layout=halves can't be permanent
          plan: [{wait: 1s}]\\nend:\\n  for: 1s @ line 3: unknown field 'for'; expected one of at, from, permanent, quiet, when
          plan: [{wait: 1s}]\\nplan: [{wait: 1s}] @ line 2: duplicate key plan
          plan: [{wait: 1s}]\\n---\\nplan: [{wait: 1s}] @ line 2: multiple documents
          plan: &a [{wait: 1s}] @ line 1: anchors and aliases
          plan: *a @ line 1: anchors and aliases
          plan: !!java.net.URL [http://x] @ line 1: tags
          plan: !!str x @ line 1: tags
          plan:\\n- wait: 1s\\n wait: 2s @ line 3: not valid YAML
          plan:\\n- wait: "1s @ line 2: not valid YAML
          plan: [{[a]: 1}] @ line 1: expected a scalar key
          """)
  void invalidPlansAreRejectedWithTheLine(String yaml, String message) {
    String text = yaml.replace("\\n", "\n");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> PlanReader.read(text, Duration.ZERO))
        .withMessageStartingWith(message);
  }

  @Test
  void corruptedInputOnlyCausesParseErrors() {
    String whole =
        """
        plan:
        - fault: kill:target=n1
          for: 1s..2s
          repeat: 3
        - mix: [{wait: 1s, weight: 2}]
        """;
    for (String damage :
        List.of("", ":", "\n", "- ", "[", "{", "&", "*", "!", "\t", "\u0000", "9", "|")) {
      for (int i = 0; i < whole.length(); i++) {
        String damaged = whole.substring(0, i) + damage + whole.substring(i + 1);
        try {
          assertThat(Plan.parse(damaged).steps()).isNotEmpty();
        } catch (IllegalArgumentException message) {
          assertThat(message).hasMessageFindingMatch("^(line \\d+: |not valid YAML)");
        }
      }
    }
  }

  @Test
  void predictsItsLength() {
    String steps =
        "plan: [{wait: 10s}, {when: election, fault: 'kill:target=n1', for: 1s, repeat: 4, quiet:"
            + " 2s}]";

    assertThat(Plan.parse(steps).lengthNanos(new Seed(1))).isEqualTo(20_000_000_000L);
    assertThat(Plan.parse(steps + "\nend: {at: 5s}").lengthNanos(new Seed(1)))
        .isEqualTo(5_000_000_000L);
  }
}
