package dev.labrys.harness.cli.run;

import dev.labrys.checker.Status;
import dev.labrys.harness.campaign.Finding;
import dev.labrys.harness.campaign.Monitor;
import dev.labrys.harness.campaign.Reproduction;
import dev.labrys.harness.cli.terminal.Diagnosis;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.ProgressLine;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.experiment.Drivers;
import dev.labrys.harness.experiment.spec.ClusterPlan;
import dev.labrys.harness.experiment.spec.KnownFinding;
import dev.labrys.harness.report.Layout;
import dev.labrys.harness.report.Listing;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.report.Story;
import dev.labrys.harness.report.StoryText;
import dev.labrys.harness.report.Summary;
import dev.labrys.harness.report.SummaryText;
import dev.labrys.harness.results.Nights;
import dev.labrys.harness.results.Origin;
import dev.labrys.harness.results.Results;
import dev.labrys.harness.results.ResultsFolder;
import dev.labrys.harness.results.RunIndex;
import dev.labrys.harness.results.Scope;
import dev.labrys.harness.results.Summarizer;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Shows the progress and the results of many runs. Progress is updated in place on a terminal, and
/// otherwise logged periodically.
final class CampaignScreen implements Monitor {
  private static final long REDRAW_MILLIS = 200;
  private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final Terminal terminal;
  private final ProgressLine line;
  private final long startNanos = System.nanoTime();
  private long lastLogNanos = startNanos;
  private final Set<Story> told = new HashSet<>();
  private volatile Optional<RunIndex> index = Optional.empty();
  private int findings;

  CampaignScreen(Terminal terminal) {
    this.terminal = terminal;
    this.line = new ProgressLine(terminal);
  }

  /// Shows the version and each path of the code under test.
  void showSources(ClusterPlan cluster, Drivers drivers) throws IOException {
    drivers
        .of(cluster)
        .version()
        .ifPresent(version -> log("testing %s %s".formatted(cluster.tested().name(), version)));
    cluster.sources().values().forEach(path -> log("testing " + terminal.displayPath(path)));
    Scope.describePlaceholder(cluster).ifPresent(this::log);
    Scope.describeRejectedPatches(cluster, drivers).forEach(this::log);
  }

  void showExpired(List<KnownFinding> known) {
    known.stream().filter(KnownFinding::hasExpired).forEach(entry -> log("expired: " + entry));
  }

  @Override
  public synchronized void log(String message) {
    terminal.warn("labrys: " + message + "\n");
    lastLogNanos = System.nanoTime();
  }

  /// Lists the test in the index, until the result is closed.
  synchronized Closeable list(ResultsFolder folder, Origin origin) {
    Listing.Kind kind =
        switch (origin.kind()) {
          case HUNT -> Listing.Kind.HUNT;
          case SUITE -> Listing.Kind.NIGHT;
          case TEST -> Listing.Kind.TEST;
        };
    index = Optional.of(new RunIndex(folder.out(), folder.path(), kind, origin.title()));
    return index.get()::close;
  }

  @Override
  public synchronized void found(Finding finding, Optional<Reproduction> run) {
    Layout heading =
        new Layout(terminal.style())
            .paragraph(
                Layout.Tone.BAD,
                ++findings + ". ",
                "%s, in %s after %s%s"
                    .formatted(
                        finding.title(),
                        finding.firstRun(),
                        Seconds.format(System.nanoTime() - startNanos, 1),
                        run.map(saved -> ": " + terminal.displayPath(saved.folder().path()))
                            .orElse("")));
    terminal.print(heading.blank());
    run.ifPresent(saved -> {
      index.ifPresent(each -> each.addFinding(finding.title(), saved.folder().path()));
      tell(saved.story());
    });
  }

  /// Prints a story, unless the user has already seen it.
  private synchronized void tell(Story story) {
    if (told.add(story)) {
      terminal.print(StoryText.of(story, terminal.style()).blank());
    }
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
    index.ifPresent(each -> each.showProgress(List.of(status)));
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
    Summary summary = new Summarizer(results, earlier, folder, UnaryOperator.identity()).summary();
    index.ifPresent(each -> each.finish(status, List.of(summary.headline()), summary.failures()));
    summary.failures().stream()
        .findFirst()
        .filter(first -> !told.contains(first.story()))
        .ifPresent(first -> {
          terminal.say(
              "The %srun of %s:\n\n"
                  .formatted(first.directories().size() > 1 ? "shrunk " : "", first.title()));
          tell(first.story());
        });
    terminal.print(text.terminal(page, terminal.style()));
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
