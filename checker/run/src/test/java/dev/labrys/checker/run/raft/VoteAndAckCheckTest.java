package dev.labrys.checker.run.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.labrys.sdk.node.Feature;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class VoteAndAckCheckTest {
  private static final Set<Feature> SIMULATED =
      EnumSet.of(
          Feature.LOG,
          Feature.APPLY,
          Feature.VOTES,
          Feature.ACKNOWLEDGMENTS,
          Feature.PROCESS,
          Feature.UNORDERED);

  private static final String ELECTED = "2: grant 1 1\n";
  private static final String APPLIED = ELECTED + "2: accept 1 1 1 1\n1: entry 1 1 7; apply 1 7\n";

  /// n1 leads term 2, and has an entry of term 1 that nobody has acknowledged.
  private static final String REELECTED = ELECTED + "1: entry 1 1 7\n2: grant 1 2\n";

  static Stream<Arguments> violations() {
    return Stream.of(
        arguments("2: accept 1 1 1 1", "with the votes of [n1], which are not a majority"),
        arguments(APPLIED + "2: accept 3 1 1 1", "n1 and n3 both led term 1"),
        arguments(ELECTED + "1: entry 1 1 7; apply 1 7", "no majority has acknowledged it"),
        arguments(REELECTED + "2: accept 1 2 1 1\n1: apply 1 7", "no majority has acknowledged it"),
        arguments(
            APPLIED + "1: entry 2 1 8; voters 1 2\n1: apply 2 8",
            "no majority has acknowledged it"),
        arguments(
            APPLIED + "2: accept 1 1 2 1\n1: entry 2 1 8; apply 2 8\n2: grant-to-log 3 2 1 1",
            "had acknowledged the committed entry 2 (term 1)"),
        arguments(APPLIED + "2: grant-to-log 3 2 0 0", "had acknowledged the committed entry 1"),
        arguments(APPLIED + "2: crash\n2: durable 0 0", "restarted without it"));
  }

  @ParameterizedTest
  @MethodSource("violations")
  void rejects(String script, String evidence) {
    assertThatThrownBy(() -> new EventScript(SIMULATED).play(script))
        .hasMessageContaining(evidence);
  }

  static Stream<String> legalRuns() {
    return Stream.of(
        APPLIED + "2: crash\n2: durable 1 0\n3: crash\n3: durable 0 0",
        REELECTED + "2: accept 1 2 2 2\n1: apply 1 7",
        // A later leader may have removed an entry that is not committed.
        APPLIED + "2: accept 1 1 2 1\n2: grant-to-log 3 2 1 1\n2: crash\n2: durable 1 0",
        APPLIED + "1: voters 1\n1: entry 2 1 8; apply 2 8");
  }

  @ParameterizedTest
  @MethodSource("legalRuns")
  void accepts(String script) {
    assertThatCode(() -> new EventScript(SIMULATED).play(script)).doesNotThrowAnyException();
  }

  @Test
  void reportsOnlyTheInvariantsThatItHasChecked() {
    EventScript script = new EventScript(SIMULATED);

    script.play(ELECTED);
    assertThat(script.checked()).doesNotContain(Invariant.LOG_DURABILITY, Invariant.COMMITMENT);

    script.play("2: accept 1 1 1 1\n1: entry 1 1 7; apply 1 7");
    assertThat(script.checked()).contains(Invariant.LOG_DURABILITY, Invariant.COMMITMENT);
  }

  @Test
  void needsTheOrderOfASimulation() {
    Set<Feature> real = EnumSet.copyOf(SIMULATED);
    real.remove(Feature.PROCESS);

    assertThatCode(() -> new EventScript(real).play("1: entry 1 1 7; apply 1 7"))
        .doesNotThrowAnyException();
  }
}
