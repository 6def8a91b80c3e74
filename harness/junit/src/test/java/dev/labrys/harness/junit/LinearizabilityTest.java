package dev.labrys.harness.junit;

import static dev.labrys.harness.junit.Linearizability.assertLinearizable;
import static dev.labrys.harness.junit.Linearizability.linearizable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.checker.LinearizabilityChecker;
import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.model.Models;
import dev.labrys.history.History;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;

final class LinearizabilityTest {
  /// Returns the history of a register that is written and then read.
  private static History answering(long value) {
    Recorder recorder = Recorder.inMemory(System::nanoTime);
    recorder.invoke(0, "write", Value.nil(), Value.of(64));
    recorder.ok(0, Value.nil());
    recorder.invoke(1, "read", Value.nil(), Value.nil());
    recorder.ok(1, Value.of(value));
    return recorder.history();
  }

  @Test
  void failureMessageContainsExplanation() {
    assertLinearizable(answering(64), Models.register());

    assertThatThrownBy(() -> assertLinearizable(answering(40), Models.register()))
        .isInstanceOf(AssertionFailedError.class)
        .hasMessageContainingAll(
            "INVALID", "culprit", "read -> 40", "Timeline of the full history:")
        .satisfies(failure -> {
          Matcher page = Pattern.compile("file:\\S+").matcher(failure.getMessage());
          assertThat(page.find()).isTrue();
          assertThat(Path.of(URI.create(page.group())))
              .hasFileName("LinearizabilityTest.failureMessageContainsExplanation.html")
              .content()
              .contains("<title>invalid: ");
        });
  }

  @Test
  void worksWithAssertJ() {
    assertThat(answering(64)).satisfies(linearizable(Models.register()));
    assertThatThrownBy(() -> assertThat(answering(40)).satisfies(linearizable(Models.register())))
        .hasMessageContaining("read -> 40");
  }

  @Test
  void failsOnEmptyHistory() {
    History empty = Recorder.inMemory(System::nanoTime).history();

    assertThatThrownBy(() -> assertLinearizable(empty, Models.register()))
        .hasMessageContaining("no operation succeeded");
  }

  @Test
  void failsOnUndecidedHistory() {
    LinearizabilityChecker shortTimeout =
        LinearizabilityChecker.of(Models.register())
            .within(SearchBudget.standard().withTimeout(Duration.ofNanos(1)));

    assertThatThrownBy(() -> assertLinearizable(answering(64), shortTimeout))
        .hasMessageContaining("INCONCLUSIVE");
  }
}
