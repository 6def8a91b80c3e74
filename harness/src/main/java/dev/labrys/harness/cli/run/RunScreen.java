package dev.labrys.harness.cli.run;

import dev.labrys.harness.cli.output.RunText;
import dev.labrys.harness.cli.terminal.Printable;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.experiment.Progress;
import dev.labrys.harness.experiment.Run;
import dev.labrys.harness.experiment.spec.Experiment;
import dev.labrys.harness.report.RunReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Shows the progress of a run: updated in place on a terminal, otherwise as periodic log lines.
final class RunScreen {
  private static final int BAR_WIDTH = 30;
  private static final int WIDTH = 100;
  private static final long REDRAW_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final String CLEAR_LINE = "\u001b[K";
  private static final String CLEAR_BELOW = "\u001b[J";

  private final Terminal terminal;
  private final Experiment experiment;
  private final boolean isQuiet;
  private volatile boolean isDone;
  private int drawnLines;
  private String lastStep = "";
  private long lastOk;
  private long lastNanos;

  RunScreen(Terminal terminal, Experiment experiment, boolean isQuiet) {
    this.terminal = terminal;
    this.experiment = experiment;
    this.isQuiet = isQuiet;
  }

  /// Executes `run` and shows its progress.
  RunReport watch(Run run) throws IOException {
    if (isQuiet) {
      return run.perform();
    }
    terminal.warn(
        "labrys: %s on %s %s, seed %d; saving to %s%n"
            .formatted(
                experiment.load().workload(),
                experiment.cluster().nodesText(),
                RunText.place(experiment.cluster().deploymentText()),
                experiment.seed(),
                run.folder().path()));
    Thread renderer =
        Thread.ofPlatform().daemon().name("screen").start(() -> render(run.progress()));
    try {
      return run.perform();
    } finally {
      isDone = true;
      LockSupport.unpark(renderer);
      try {
        renderer.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void render(Progress progress) {
    lastNanos = System.nanoTime();
    while (!isDone) {
      Progress.Snapshot snapshot = progress.snapshot();
      if (terminal.showsProgress()) {
        draw(snapshot);
      } else {
        write(snapshot);
      }
      LockSupport.parkNanos(REDRAW_INTERVAL_NANOS);
    }
    clear();
  }

  /// Prints a line at each new step and every five seconds.
  private void write(Progress.Snapshot snapshot) {
    long now = System.nanoTime();
    boolean isNew = !snapshot.step().equals(lastStep);
    if (isNew && !snapshot.step().isEmpty()) {
      terminal.warn("labrys: %s%n".formatted(snapshot.step()));
    }
    if (snapshot.loadNanos() > 0 && now - lastNanos >= LOG_INTERVAL_NANOS) {
      terminal.warn(
          "labrys: %s%n"
              .formatted(
                  String.join(
                      "; ", List.of(counts(snapshot, now), snapshot.leader(), faults(snapshot)))));
      lastNanos = now;
      lastOk = snapshot.ok();
    }
    lastStep = snapshot.step();
  }

  private void draw(Progress.Snapshot snapshot) {
    List<String> lines = new ArrayList<>();
    long now = System.nanoTime();
    lines.add(snapshot.loadNanos() > 0 ? bar(snapshot) + " " + snapshot.step() : snapshot.step());
    if (snapshot.loadNanos() > 0) {
      lines.add("  " + counts(snapshot, now));
      lines.add("  " + snapshot.leader());
      lines.add("  " + faults(snapshot));
      if (!snapshot.anomaly().isEmpty()) {
        lines.add("  ! " + snapshot.anomaly());
      }
    }
    StringBuilder drawing = new StringBuilder(cursorToStart());
    lines.forEach(
        line -> drawing.append(truncate(Printable.line(line))).append(CLEAR_LINE).append('\n'));
    terminal.draw(drawing.append(CLEAR_BELOW).toString());
    drawnLines = lines.size();
    if (now - lastNanos >= TimeUnit.SECONDS.toNanos(1)) {
      lastNanos = now;
      lastOk = snapshot.ok();
    }
  }

  private String truncate(String line) {
    int width = WIDTH - 1;
    return line.length() <= width ? line : line.substring(0, Math.max(0, width - 1)) + "…";
  }

  private String bar(Progress.Snapshot snapshot) {
    long total = experiment.load().time().toNanos();
    int filled = (int) (Math.min(snapshot.loadNanos(), total) * BAR_WIDTH / total);
    return String.format(
        Locale.ROOT,
        "[%s%s] %.0f s",
        "#".repeat(filled),
        "-".repeat(BAR_WIDTH - filled),
        snapshot.loadNanos() / 1e9);
  }

  private String counts(Progress.Snapshot snapshot, long now) {
    double seconds = Math.max(1e-3, (now - lastNanos) / 1e9);
    return String.format(
        Locale.ROOT,
        "%,d ok (%,.0f/s), %,d failed, %,d unknown",
        snapshot.ok(),
        (snapshot.ok() - lastOk) / seconds,
        snapshot.failed(),
        snapshot.unknown());
  }

  private static String faults(Progress.Snapshot snapshot) {
    return snapshot.faults().isEmpty() ? "no active faults" : String.join(", ", snapshot.faults());
  }

  private String cursorToStart() {
    return drawnLines == 0 ? "" : "\u001b[%dA\r".formatted(drawnLines);
  }

  private void clear() {
    if (drawnLines > 0) {
      terminal.draw(cursorToStart() + CLEAR_BELOW);
      drawnLines = 0;
    }
  }
}
