package dev.labrys.harness.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Conclusion;
import dev.labrys.checker.result.Violation;
import dev.labrys.harness.report.RunReport.Fault;
import dev.labrys.history.Interval;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class RunPageTest {
  private static final Pattern TAG = Pattern.compile("<[a-z/!][^\\s>]*");

  @Test
  void isSelfContained() throws IOException {
    String page = page(RunReports.invalid());

    assertThat(page.replace("\"http://www.w3.org/2000/svg\"", ""))
        .doesNotContainPattern("https?://|//[a-z]+\\.|@import|\\burl\\(|\\bfetch\\(|XMLHttp")
        .doesNotContainPattern("\\ssrc\\s*=|\\son[a-z]+=|\\sstyle=")
        .contains("default-src 'none'");
  }

  @Test
  void escapesAllTextOfARun() throws IOException {
    String page = page(RunReports.hostile(VerdictPageTest.HOSTILE));

    assertThat(page).doesNotContain("<img", "\u2028", "\u0000", "\u001b", "\u202e");
    assertThat(tags(page)).isEqualTo(tags(page(RunReports.hostile("harmless"))));
  }

  @Test
  void showsTheVerdictReasonAndFacts() throws IOException {
    String page = page(RunReports.valid());

    assertThat(page)
        .contains("<html lang=\"en\" class=\"valid\">", "</span> Valid</h1>")
        .contains("<p class=\"reason\">Every checker found what the clients saw to be allowed.</p>")
        .contains("<li>4 faults hit.</li>", "<dt>Seed</dt><dd>4711</dd>")
        .contains("2026-03-01 10:15:00 UTC", "5 nodes, processes")
        .contains("<dt>Slowest recovery</dt><dd>731 ms after <code>kill(majority)</code></dd>")
        .contains("10 s, applied to 10.2 s of the run");
  }

  @ParameterizedTest
  @EnumSource(Status.class)
  void labelsEveryVerdict(Status status) throws IOException {
    RunReport some = RunReports.valid();
    RunReport report =
        new RunReport(
            some.run(),
            new Conclusion(status, List.of("because")),
            List.of(
                status == Status.INVALID
                    ? new CheckResult.Violated(
                        "checker",
                        new Violation("checker", Violation.Kind.CRASH, List.of(), 1, "because"))
                    : new CheckResult.StatusOnly("checker", status, "", "because")),
            some.history(),
            some.faults(),
            some.nodes(),
            some.leaderTerms(),
            some.availability(),
            some.stalls(),
            some.setup(),
            List.of(),
            RunReport.Audit.NONE);

    String word = status.word();
    assertThat(page(report))
        .contains("class=\"" + word + "\"", "<span class=\"pill %s\">%1$s</span>".formatted(word))
        .containsIgnoringCase("because.");
  }

  @Test
  void showsTheCounterexample() throws IOException {
    String page = page(RunReports.invalid());

    Map<String, Object> run = data(page, "run");
    assertThat(page)
        .contains("Operations around the counterexample", "<table id=\"minimal\">")
        .contains("culprit: its response proves the violation");
    assertThat(Json.array(run.get("culprits"))).hasSize(1);
    assertThat((Long) data(page, "data").get("culprit")).isNotNegative();
  }

  @Test
  void rendersRunWithoutOperations() throws IOException {
    String page = page(RunReports.empty());

    assertThat(page)
        .contains("Inconclusive", "No operations were recorded.", "No checkers were run.")
        .contains("No faults were injected.", "not known")
        .contains("<dt>Longest outage</dt><dd>not measured</dd>")
        .doesNotContain("id=\"stage\"", "id=\"data\"");
    assertThat(Json.array(data(page, "run").get("functions"))).isEmpty();
  }

  @Test
  void rendersRunWithoutFaults() throws IOException {
    String page = page(RunReports.withoutFaults(RunReports.valid()));

    assertThat(page)
        .contains("No faults were injected.", "<dt>Longest outage</dt><dd>none</dd>")
        .contains("not measured");
  }

  @Test
  void limitsThePageSize() throws IOException {
    RunReport some = RunReports.valid();
    List<Fault> faults = Collections.nCopies(20_000, some.faults().getFirst());
    RunReport report =
        new RunReport(
            some.run(),
            new Conclusion(Status.INVALID, Collections.nCopies(10_000, "a reason")),
            some.checkResults(),
            some.history(),
            faults,
            some.nodes(),
            Collections.nCopies(20_000, some.leaderTerms().getFirst()),
            some.availability(),
            some.stalls(),
            some.setup(),
            List.of(),
            RunReport.Audit.NONE);

    String page = page(report);

    assertThat(page).hasSizeLessThan(2_000_000).contains("19,000 more faults not shown.");
    assertThat(page).contains("And 9,949 more reasons.");
    assertThat(Json.array(data(page, "run").get("leaderTerms"))).hasSize(20_000);
  }

  @Test
  @Tag("gate")
  void downsamplesPointsAndLogsOfLargeRun() throws IOException {
    String page = page(RunReports.large(100_000, 150_000));

    Map<String, Object> run = data(page, "run");
    assertThat(page).hasSizeLessThan(8_000_000);
    for (Object made : Json.array(run.get("functions"))) {
      Map<String, Object> function = Json.object(made);
      assertThat((Long) function.get("total")).isGreaterThan(40_000);
      assertThat(Json.array(function.get("at"))).hasSizeBetween(19_000, 20_000);
    }
    for (Object made : Json.array(run.get("nodes"))) {
      assertThat((Long) Json.object(made).get("omitted")).isEqualTo(10_000);
      assertThat(Json.array(Json.object(made).get("text"))).hasSize(20_000);
    }
  }

  @Test
  void rejectsInvalidReports() {
    assertThatThrownBy(() -> new Interval(5, 4)).hasMessageContaining("ends at 4 ns");
    assertThatThrownBy(() -> new Conclusion(Status.VALID, List.of()))
        .hasMessageContaining("needs a reason");
  }

  static String page(RunReport report) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    RunPage.write(report, out);
    return out.toString(StandardCharsets.UTF_8);
  }

  private static List<String> tags(String page) {
    return TAG.matcher(page).results().map(result -> result.group()).toList();
  }

  private static Map<String, Object> data(String page, String id) throws IOException {
    Matcher matcher =
        Pattern.compile(
                "<script type=\"application/json\" id=\""
                    + id
                    + "\" data-encoding=\"(\\w+)\">([^<]*)<")
            .matcher(page);
    assertThat(matcher.find()).isTrue();
    if (matcher.group(1).equals("plain")) {
      return Json.object(Json.read(matcher.group(2)));
    }
    byte[] compressed = Base64.getDecoder().decode(matcher.group(2));
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
      return Json.object(Json.read(in.readAllBytes()));
    }
  }
}
