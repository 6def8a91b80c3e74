package dev.labrys.harness.report;

import dev.labrys.checker.Status;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The page that lists all runs, hunts and nights of a directory. It is a static file, which
/// reloads itself while a test is running.
///
/// @param listings the rows by their directories, the newest first
public record IndexPage(Path directory, SequencedMap<Path, Listing> listings) {
  private static final int MAX_TEXT_LENGTH = 400;
  private static final HtmlFile FILE =
      new HtmlFile(
          "index.html",
          List.of("page.css", "run.css", "summary.css"),
          List.of("element.js", "index.js"));

  /// Returns whether a file is such a page, and may therefore be replaced.
  public static boolean isOne(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(200), StandardCharsets.UTF_8).contains("data-labrys-index");
    }
  }

  /// Writes the page as UTF-8, without closing `out`.
  public void write(OutputStream out) throws IOException {
    StringBuilder rows = new StringBuilder();
    listings.forEach((folder, listing) -> rows.append(row(folder, listing)));
    FILE.write(Map.of("rows", rows.toString()), out);
  }

  private String row(Path folder, Listing listing) {
    String details =
        Stream.concat(
                listing.lines().stream().map(IndexPage::escape),
                listing.findings().stream()
                    .map(run ->
                        link(
                            run.title(),
                            directory.resolve(run.path()).resolve(Listing.Kind.RUN.page()))))
            .collect(Collectors.joining("<br>"));
    return """
    <tr data-kind="%1$s" data-verdict="%2$s" data-updated="%3$d">\
    <td><span class="pill %2$s">%2$s</span></td><td>%1$s</td><th scope="row">%4$s</th>\
    <td>%5$s</td><td><time>%6$s</time></td><td class="number">%7$s</td></tr>
    """
        .formatted(
            listing.kind().name().toLowerCase(Locale.ROOT),
            listing.isRunning() ? "running" : listing.verdict().orElse(Status.INCONCLUSIVE).word(),
            listing.updatedMillis(),
            link(listing.title(), folder.resolve(listing.kind().page())),
            details,
            Instant.ofEpochSecond(listing.startedMillis() / 1000),
            duration((listing.updatedMillis() - listing.startedMillis()) / 1000));
  }

  private static String duration(long seconds) {
    return seconds < 120 ? seconds + " s" : Math.round(seconds / 60.0) + " min";
  }

  private String link(String text, Path page) {
    return Files.exists(page)
        ? "<a href=\"./%s\">%s</a>"
            .formatted(escape(directory.relativize(page).toString()), escape(text))
        : escape(text);
  }

  private static String escape(String text) {
    return Html.escape(DisplayText.text(text, MAX_TEXT_LENGTH));
  }
}
