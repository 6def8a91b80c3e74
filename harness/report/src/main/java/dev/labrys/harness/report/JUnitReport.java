package dev.labrys.harness.report;

import dev.labrys.checker.Status;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// Test results in the XML format of JUnit, which CI servers display.
public record JUnitReport(String name, List<Case> cases) {
  /// How a test case has ended.
  public enum Ending {
    PASSED,
    FAILURE,
    ERROR,
    SKIPPED;

    /// Returns the result for a verdict. Only a valid one passes.
    public static Ending of(Status status) {
      return switch (status) {
        case VALID -> PASSED;
        case INVALID -> FAILURE;
        case VACUOUS, UNKNOWN, INCONCLUSIVE -> ERROR;
      };
    }
  }

  /// One test case. The message and the details are written unless it has passed.
  public record Case(String group, String name, Ending result, String message, String details) {
    private String xml() {
      String body =
          result == Ending.PASSED
              ? ""
              : "<%1$s message=\"%2$s\">%3$s</%1$s>"
                  .formatted(
                      result.name().toLowerCase(Locale.ROOT), escape(message), escape(details));
      return String.format(
          Locale.ROOT,
          "<testcase classname=\"%s\" name=\"%s\">%s</testcase>\n",
          escape(group),
          escape(name),
          body);
    }
  }

  public String xml() {
    return """
    <?xml version="1.0" encoding="UTF-8"?>
    <testsuite name="%s" tests="%d" failures="%d" errors="%d" skipped="%d">
    %s</testsuite>
    """
        .formatted(
            escape(name),
            cases.size(),
            count(Ending.FAILURE),
            count(Ending.ERROR),
            count(Ending.SKIPPED),
            cases.stream().map(Case::xml).collect(Collectors.joining()));
  }

  private long count(Ending result) {
    return cases.stream().filter(each -> each.result() == result).count();
  }

  private static String escape(String text) {
    // Characters that XML does not allow can't be escaped either.
    return text.replaceAll("[^\\t\\n\\r -\\uD7FF\\uE000-\\uFFFD]", "?")
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }
}
