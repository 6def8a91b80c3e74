package dev.labrys.harness.cli.run;

import dev.labrys.harness.api.ReportedRun;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.Progress;
import dev.labrys.harness.engine.Run;
import dev.labrys.history.record.Guarantee;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Shows the progress of a run in the terminal . A terminal is updated in place, and a log gets a
/// line every ten seconds.
final class RunScreen {
  private static final int BAR_WIDTH = 30;

  private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Terminal terminal;
  private final Run run;
  private final boolean isQuiet;
  private long lastLogNanos = System.nanoTime();
  private String lastStep = "";

  RunScreen(Terminal terminal, Run run, boolean isQuiet) {
    this.terminal = terminal;
    this.run = run;
    this.isQuiet = isQuiet;
  }

  /// Performs the run, and shows its progress.
  ReportedRun watch() throws IOException {
    if (!isQuiet) {
      terminal.warn(
          "labrys: %s%s%n"
              .formatted(
                  ReportedRun.title(run.experiment()),
                  terminal.style().isVerbose()
                      ? "; saving to " + terminal.displayPath(run.folder().path())
                      : ""));
    }
    try {
      return ReportedRun.perform(run, this::show);
    } finally {
      terminal.showStatus(List.of());
    }
  }

  private void show(Progress.Snapshot snapshot, List<String> lines) {
    if (isQuiet || snapshot.step().isEmpty()) {
      return;
    }
    if (terminal.showsProgress()) {
      terminal.showStatus(
          Stream.concat(
                  Stream.of(bar(snapshot) + lines.getFirst()),
                  lines.stream().skip(1).map(line -> "  " + line))
              .toList());
    } else if (System.nanoTime() - lastLogNanos >= LOG_INTERVAL_NANOS
        || (terminal.style().isVerbose() && !snapshot.step().equals(lastStep))) {
      terminal.warn("labrys: %s%n".formatted(String.join("; ", lines)));
      lastLogNanos = System.nanoTime();
      lastStep = snapshot.step();
    }
  }

  /// Returns the share of the planned time that has passed. Real time says nothing about that in
  /// simulation.
  private String bar(Progress.Snapshot snapshot) {
    if (run.experiment().cluster().deployment().has(Guarantee.VIRTUAL_TIME)) {
      return "";
    }
    long total = run.experiment().load().time().toNanos();
    int filled = (int) (Math.min(snapshot.loadNanos(), total) * BAR_WIDTH / total);
    return "[%s%s] ".formatted("#".repeat(filled), "-".repeat(BAR_WIDTH - filled));
  }
}
