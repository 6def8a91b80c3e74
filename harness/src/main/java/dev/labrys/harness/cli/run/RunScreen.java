package dev.labrys.harness.cli.run;

import dev.labrys.harness.cli.output.RunText;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.experiment.Progress;
import dev.labrys.harness.experiment.Run;
import dev.labrys.harness.experiment.spec.ClusterPlan;
import dev.labrys.harness.experiment.spec.Experiment;
import dev.labrys.harness.report.Listing;
import dev.labrys.harness.report.RunReport;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.results.RunIndex;
import dev.labrys.history.record.Guarantee;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Shows the progress of a run in the terminal and in the index. A terminal is updated in place,
/// and a log gets a line every ten seconds.
final class RunScreen {
  private static final int BAR_WIDTH = 30;
  private static final long REDRAW_MILLIS = 200;
  private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Terminal terminal;
  private final Experiment experiment;
  private final boolean isQuiet;
  private long lastLogNanos = System.nanoTime();
  private String lastStep = "";

  RunScreen(Terminal terminal, Experiment experiment, boolean isQuiet) {
    this.terminal = terminal;
    this.experiment = experiment;
    this.isQuiet = isQuiet;
  }

  /// Executes `run` and shows its progress.
  RunReport watch(Run run) throws IOException {
    ClusterPlan cluster = experiment.cluster();
    Path folder = run.folder().path();
    String title =
        "%s on %s of %s %s, seed %d"
            .formatted(
                experiment.load().workload(),
                cluster.nodesText(),
                cluster.tested().name(),
                RunText.place(cluster.deploymentText()),
                experiment.seed());
    if (!isQuiet) {
      terminal.warn(
          "labrys: %s%s%n"
              .formatted(
                  title,
                  terminal.style().isVerbose()
                      ? "; saving to " + terminal.displayPath(folder)
                      : ""));
    }
    try (RunIndex index = new RunIndex(folder.resolveSibling(""), folder, Listing.Kind.RUN, title);
        ScheduledExecutorService renderer =
            Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("screen").factory())) {
      Future<?> _ =
          renderer.scheduleWithFixedDelay(
              () -> show(run.progress().snapshot(), index),
              0,
              REDRAW_MILLIS,
              TimeUnit.MILLISECONDS);
      RunReport report = run.perform();
      index.finish(report);
      return report;
    } finally {
      terminal.showStatus(List.of());
    }
  }

  private void show(Progress.Snapshot snapshot, RunIndex index) {
    List<String> lines = describe(snapshot);
    index.showProgress(lines);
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

  private static List<String> describe(Progress.Snapshot snapshot) {
    if (snapshot.loadNanos() == 0) {
      return List.of(snapshot.step());
    }
    return Stream.of(
            "%s, after %s".formatted(snapshot.step(), Seconds.format(snapshot.loadNanos(), 0)),
            String.format(
                Locale.ROOT,
                "%,d ok, %,d failed, %,d unknown",
                snapshot.ok(),
                snapshot.failed(),
                snapshot.unknown()),
            snapshot.leader(),
            snapshot.faults().isEmpty() ? "no active faults" : String.join(", ", snapshot.faults()),
            snapshot.anomaly())
        .filter(line -> !line.isEmpty())
        .toList();
  }

  /// Returns the share of the planned time that has passed. Real time says nothing about that in
  /// simulation.
  private String bar(Progress.Snapshot snapshot) {
    if (experiment.cluster().deployment().has(Guarantee.VIRTUAL_TIME)) {
      return "";
    }
    long total = experiment.load().time().toNanos();
    int filled = (int) (Math.min(snapshot.loadNanos(), total) * BAR_WIDTH / total);
    return "[%s%s] ".formatted("#".repeat(filled), "-".repeat(BAR_WIDTH - filled));
  }
}
