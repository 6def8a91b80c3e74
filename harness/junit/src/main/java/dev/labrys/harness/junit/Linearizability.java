package dev.labrys.harness.junit;

import dev.labrys.checker.LinearizabilityChecker;
import dev.labrys.checker.Verdict;
import dev.labrys.checker.model.Model;
import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.harness.report.TerminalLayout;
import dev.labrys.harness.report.VerdictPage;
import dev.labrys.harness.report.VerdictText;
import dev.labrys.history.History;
import dev.labrys.history.Operation;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.opentest4j.AssertionFailedError;

/// Assertions that a history is linearizable. A failure lists the conflicting operations and links
/// to an HTML timeline of the whole history.
///
/// ```java
/// assertLinearizable(recorder.history(), Models.register());
/// ```
public final class Linearizability {
  /// Matches the stack frames between a test and [#assertLinearizable].
  private static final Pattern ASSERTION =
      Pattern.compile(
          Pattern.quote(Linearizability.class.getName()) + "$|java\\.|org\\.assertj\\.");

  private Linearizability() {}

  /// Asserts that `history` is linearizable with respect to `model`. The assertion also fails if no
  /// operation succeeded, or if the check does not finish within a minute.
  public static void assertLinearizable(History history, Model<?> model) {
    assertLinearizable(history, LinearizabilityChecker.of(model));
  }

  /// Asserts that `checker` finds `history` linearizable. Use this overload to change the time
  /// limit or other checker options.
  public static void assertLinearizable(History history, LinearizabilityChecker checker) {
    if (history.operations().stream().noneMatch(Operation::isOk)) {
      throw new AssertionFailedError(
          "no operation succeeded (%,d recorded), so nothing was checked"
              .formatted(history.size()));
    }
    Verdict verdict = checker.check(history);
    if (verdict instanceof Verdict.Valid) {
      return;
    }
    String testName = testName();
    CheckedHistory checkedHistory = new CheckedHistory(testName, checker.name(), history, verdict);
    throw new AssertionFailedError(
        "%n%s%n%s"
            .formatted(
                VerdictText.render(checkedHistory, TerminalLayout.Style.PLAIN),
                writeReport(checkedHistory, testName)));
  }

  /// Returns the assertion as an AssertJ consumer:
  /// `assertThat(history).satisfies(linearizable(model))`.
  public static Consumer<History> linearizable(Model<?> model) {
    return history -> assertLinearizable(history, model);
  }

  /// Returns the name of the calling test, such as `CounterTest.countsAll`.
  private static String testName() {
    Optional<StackWalker.StackFrame> caller =
        StackWalker.getInstance()
            .walk(frames ->
                frames
                    .filter(frame -> !ASSERTION.matcher(frame.getClassName()).lookingAt())
                    .findFirst());
    return caller
        .map(frame ->
            frame.getClassName().replaceAll(".*\\.", "")
                + "."
                + frame.getMethodName().replaceAll("lambda\\$(.*)\\$\\d+", "$1"))
        .orElse("history")
        .replaceAll("[^A-Za-z0-9_.-]+", "-");
  }

  /// Writes an HTML report to the build's output directory, and returns a message with its
  /// location.
  private static String writeReport(CheckedHistory checkedHistory, String testName) {
    Path file = TestOutputDirectory.folder().resolve(testName + ".html");
    try {
      Files.createDirectories(file.resolveSibling("."));
      try (OutputStream out = Files.newOutputStream(file)) {
        VerdictPage.write(checkedHistory, out);
      }
      return "Timeline of the full history: " + file.toUri();
    } catch (IOException e) {
      return "Could not write the timeline: " + e;
    }
  }
}
