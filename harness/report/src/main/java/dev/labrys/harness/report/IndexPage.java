package dev.labrys.harness.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/// The page that lists all runs, hunts and nights of a directory. It is a static file, which
/// reloads itself while a test is running.
///
/// @param listings the rows by their directories, the newest first
public record IndexPage(Path directory, SequencedMap<Path, IndexListing> listings) {

  private static final HtmlFile FILE =
      new HtmlFile(
          "index.jte",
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
    FILE.write(Map.of("page", this), out);
  }
}
