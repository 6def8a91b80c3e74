package dev.labrys.harness.api;

import dev.labrys.harness.engine.Progress;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.explain.ReportWriter;
import dev.labrys.harness.explain.RunText;
import dev.labrys.harness.report.IndexListing;
import dev.labrys.harness.report.RunReport;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.suite.results.IndexRowUpdater;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// The result of a single run, and its report.
public record ReportedRun(RunResult result, RunReport report) {
  private static final long PROGRESS_MILLIS = 200;

  /// Performs a run, writes its report, and keeps its row in the index of tests current.
  ///
  /// @param onProgress regularly receives the progress, and the lines that describe it
  public static ReportedRun perform(Run run, BiConsumer<Progress.Snapshot, List<String>> onProgress)
      throws IOException {
    Path folder = run.folder().path();
    try (IndexRowUpdater index =
            new IndexRowUpdater(
                folder.resolveSibling(""), folder, IndexListing.Kind.RUN, title(run.experiment()));
        ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("progress").factory())) {
      Runnable showProgress =
          () -> {
            Progress.Snapshot snapshot = run.progress().snapshot();
            List<String> lines = describe(snapshot);
            index.showProgress(lines);
            onProgress.accept(snapshot, lines);
          };
      Future<?> _ =
          timer.scheduleWithFixedDelay(showProgress, 0, PROGRESS_MILLIS, TimeUnit.MILLISECONDS);
      RunResult result = run.perform();
      RunReport report = ReportWriter.write(run.folder(), result);
      index.finish(report);
      return new ReportedRun(result, report);
    }
  }

  /// Returns a phrase such as `register on 3 nodes of etcd as processes, seed 7`.
  public static String title(Experiment experiment) {
    ClusterPlan cluster = experiment.cluster();
    return "%s on %s of %s %s, seed %d"
        .formatted(
            experiment.load().workload(),
            cluster.nodesText(),
            cluster.tested().name(),
            RunText.place(cluster.deploymentText()),
            experiment.seed());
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
}
