package dev.labrys.harness.cli.terminal;

import java.util.List;

/// A progress line that is updated in place. Prints nothing unless standard error is a terminal.
///
/// Thread-safe, because an interrupt clears it from another thread.
public final class ProgressLine {
  private static final int BAR_WIDTH = 24;
  private static final int MAX_NAME_LENGTH = 44;

  private final Terminal terminal;
  private final int total;

  /// Creates a progress line for an unknown number of items.
  public ProgressLine(Terminal terminal) {
    this(terminal, 1);
  }

  public ProgressLine(Terminal terminal, int total) {
    this.terminal = terminal;
    this.total = total;
  }

  /// Shows that `done` items are done, and the name of the current one.
  public void show(int done, String name) {
    int filled = done * BAR_WIDTH / total;
    show(
        "[%s%s] %d/%d %s"
            .formatted(
                "#".repeat(filled),
                "-".repeat(BAR_WIDTH - filled),
                done,
                total,
                truncate(TerminalEscaper.line(name))));
  }

  /// Replaces the line with `text`.
  public void show(String text) {
    terminal.showStatus(List.of(text));
  }

  public void clear() {
    terminal.showStatus(List.of());
  }

  private static String truncate(String name) {
    return name.length() <= MAX_NAME_LENGTH
        ? name
        : "…" + name.substring(name.length() - MAX_NAME_LENGTH + 1);
  }
}
