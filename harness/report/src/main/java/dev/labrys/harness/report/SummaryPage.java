package dev.labrys.harness.report;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Renders a [Summary] as a self-contained [HtmlFile].
///
/// @param directory where the page is saved; its links are relative to that
/// @param index the page that lists all tests
/// @param attachments further reports, by the text of their links
/// @param isRunning whether more results will arrive, so that the page reloads itself
public record SummaryPage(
    Summary summary, Path directory, Path index, Map<String, Path> attachments, boolean isRunning) {
  private static final int MAX_TEXT_LENGTH = 1_000;
  private static final HtmlFile FILE =
      new HtmlFile(
          "summary.jte",
          List.of("page.css", "run.css", "summary.css", "story-view.css"),
          Stream.of(
                  List.of("element.js", "timeline-model.js"),
                  StoryData.SCRIPTS,
                  List.of("summary.js"))
              .flatMap(List::stream)
              .toList());

  /// Writes the page as UTF-8, without closing `out`.
  public void write(OutputStream out) throws IOException {
    FILE.write(Map.of("page", this), out);
  }

  String href(Path file) {
    return directory.relativize(file).toString();
  }

  /// Returns untrusted text in the form in which the page shows it.
  static String shown(String text) {
    return DisplayText.text(text, MAX_TEXT_LENGTH);
  }

  static List<String> shown(List<String> texts) {
    return texts.stream().map(text -> shown(text.replace('\n', ' '))).toList();
  }
}
