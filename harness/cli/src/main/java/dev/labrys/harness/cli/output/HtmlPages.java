package dev.labrys.harness.cli.output;

import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.HistoryFiles;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.report.LevelReport;
import dev.labrys.harness.report.VerdictPage;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/// The HTML pages of a check: one file for one history, or a directory with one page per history.
public final class HtmlPages {
  private final Terminal terminal;
  private final Path path;
  private final boolean isFolder;
  private final Set<String> used = new HashSet<>();

  private HtmlPages(Terminal terminal, Path path, boolean isFolder) {
    this.terminal = terminal;
    this.path = path;
    this.isFolder = isFolder;
  }

  /// Creates pages in the folder `name`, or in the file `name` for a single history.
  public static HtmlPages in(Terminal terminal, String name, HistoryFiles histories)
      throws IOException {
    Path path = terminal.path(name);
    if (!histories.isMultiple() && !Files.isDirectory(path)) {
      return new HtmlPages(terminal, terminal.newFile(name), false);
    }
    if (Files.exists(path) && !Files.isDirectory(path)) {
      throw CommandFailure.usage(
          "--html %s is a file, but multiple histories require a directory".formatted(name));
    }
    Files.createDirectories(path);
    return new HtmlPages(terminal, path, true);
  }

  /// Writes the page of a verdict. An error is reported and does not stop the check.
  ///
  /// @param tally counts errors
  public void add(FileVerdict verdict, VerdictCounts tally) {
    if (verdict instanceof FileVerdict.Checked(String name, CheckedHistory result)) {
      write(name, out -> VerdictPage.write(result, out), tally);
    } else if (verdict instanceof FileVerdict.Leveled(String name, LevelReport report)) {
      write(name, report::writePage, tally);
    }
  }

  private interface Page {
    void write(OutputStream out) throws IOException;
  }

  private void write(String name, Page page, VerdictCounts tally) {
    Path file = isFolder ? path.resolve(uniqueName(name) + ".html") : path;
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      page.write(out);
    } catch (IOException e) {
      terminal.warn(
          "labrys: cannot write the page: %s%n".formatted(ErrorDiagnosis.of(e).message()));
      tally.addError(ExitCode.UNAVAILABLE);
    }
  }

  /// Returns a unique file name derived from the name of the history, valid on every file system.
  private String uniqueName(String source) {
    String sanitized = source.replaceAll("[^A-Za-z0-9._-]+", "_").replaceFirst("^[._-]+", "");
    String stem = sanitized.isEmpty() ? "history" : sanitized;
    String name = stem;
    for (int copy = 2; !used.add(name); copy++) {
      name = stem + "-" + copy;
    }
    return name;
  }
}
