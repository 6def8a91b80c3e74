package dev.labrys.harness.cli.run;

import dev.labrys.checker.Status;
import dev.labrys.harness.campaign.Finding;
import dev.labrys.harness.campaign.Monitor;
import dev.labrys.harness.cli.terminal.Diagnosis;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.ProgressLine;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.experiment.Drivers;
import dev.labrys.harness.experiment.spec.Experiment;
import dev.labrys.harness.experiment.spec.KnownFinding;
import dev.labrys.harness.experiment.store.RunFolder;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.report.SummaryText;
import dev.labrys.harness.results.Nights;
import dev.labrys.harness.results.Origin;
import dev.labrys.harness.results.Results;
import dev.labrys.harness.results.ResultsFolder;
import dev.labrys.harness.results.Scope;
import dev.labrys.harness.results.Summarizer;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Shows the progress and the results of many runs. Progress is updated in place on a terminal, and
/// otherwise logged periodically.
final class CampaignScreen implements Monitor {
  private static final long REDRAW_MILLIS = 200;
  private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final Terminal terminal;
  private final ProgressLine line;
  private final long startNanos = System.nanoTime();
  private long lastLogNanos = startNanos;
  private int findings;

  CampaignScreen(Terminal terminal) {
    this.terminal = terminal;
    this.line = new ProgressLine(terminal);
  }

  /// Shows the version and each path of the code under test.
  void showSources(Experiment.ClusterPlan cluster, Drivers drivers) throws IOException {
    drivers
        .of(cluster)
        .version()
        .ifPresent(version -> log("testing %s %s".formatted(cluster.tested().name(), version)));
    cluster.sources().values().forEach(path -> log("testing " + path));
    Scope.describeRejectedPatches(cluster, drivers).forEach(this::log);
  }

  void showExpired(List<KnownFinding> known) {
    known.stream().filter(KnownFinding::hasExpired).forEach(entry -> log("expired: " + entry));
  }

  @Override
  public synchronized void log(String message) {
    line.clear();
    terminal.warn("labrys: " + message + "\n");
    lastLogNanos = System.nanoTime();
  }

  @Override
  public synchronized void found(Finding finding, Optional<RunFolder> run) {
    line.clear();
    terminal.print(
        "%d. %s, in %s after %s%s%n"
            .formatted(
                ++findings,
                finding.title(),
                finding.firstRun(),
                Seconds.format(System.nanoTime() - startNanos, 1),
                run.map(folder -> ": " + terminal.displayPath(folder.path())).orElse("")));
  }

  @Override
  public Closeable show(Supplier<String> status) {
    ScheduledExecutorService renderer =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("screen").factory());
    Future<?> _ =
        renderer.scheduleWithFixedDelay(
            () -> draw(status.get()), REDRAW_MILLIS, REDRAW_MILLIS, TimeUnit.MILLISECONDS);
    return () -> {
      renderer.close();
      line.clear();
    };
  }

  private synchronized void draw(String status) {
    line.show(status);
    if (!terminal.showsProgress() && System.nanoTime() - lastLogNanos >= LOG_INTERVAL_NANOS) {
      log(status);
    }
  }

  /// Writes the results and their reports, prints the summary, and returns the exit code.
  ///
  /// @param attachments further reports, by the text of their links
  int conclude(Results results, Nights earlier, ResultsFolder folder, Map<String, Path> attachments)
      throws IOException {
    SummaryText text =
        new SummaryText(new Summarizer(results, earlier, folder, terminal::displayPath).summary());
    Status status = results.status();
    String page = terminal.displayPath(folder.page()).toString();
    try {
      folder.write(results, earlier, attachments, false);
    } catch (IOException | RuntimeException e) {
      log("the results and their page could not be saved: " + Diagnosis.of(e).message());
      page = "not saved";
    }

    // Shards leave this to the merge, and tests to their framework, so each finding appears once.
    if (results.shard().isEmpty() && results.origin().kind() != Origin.Kind.TEST) {
      publishToGitHub(text);
    }
    terminal.print(text.terminal(page));
    return ExitCode.of(status).code();
  }

  private void publishToGitHub(SummaryText text) {
    if ("true".equals(terminal.environment().get("GITHUB_ACTIONS"))) {
      terminal.printAsIs(text.annotations());
    }
    String summary = terminal.environment().getOrDefault("GITHUB_STEP_SUMMARY", "");
    try {
      if (!summary.isEmpty()) {
        Files.writeString(
            terminal.path(summary),
            text.markdown(),
            StandardOpenOption.CREATE,
            StandardOpenOption.APPEND);
      }
    } catch (IOException e) {
      log("cannot write the job summary: " + Diagnosis.messageOf(e));
    }
  }
}
