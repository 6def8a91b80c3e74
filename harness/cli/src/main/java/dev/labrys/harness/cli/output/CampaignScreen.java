package dev.labrys.harness.cli.output;

import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.ProgressLine;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.report.Story;
import dev.labrys.harness.report.StoryText;
import dev.labrys.harness.report.Summary;
import dev.labrys.harness.report.SummaryText;
import dev.labrys.harness.report.TerminalLayout;
import dev.labrys.harness.search.campaign.Finding;
import dev.labrys.harness.search.campaign.ProgressMonitor;
import dev.labrys.harness.search.campaign.Reproduction;
import dev.labrys.harness.suite.results.CampaignOrigin;
import dev.labrys.harness.suite.results.PublishedResults;
import dev.labrys.harness.suite.results.Results;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Shows the progress and the results of many runs. Progress is updated in place on a terminal, and
/// otherwise logged periodically.
public final class CampaignScreen implements ProgressMonitor {
  private static final long REDRAW_MILLIS = 200;
  private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final Terminal terminal;
  private final ProgressLine line;
  private final long startNanos = System.nanoTime();
  private long lastLogNanos = startNanos;
  private final Set<Story> told = new HashSet<>();

  private int findings;

  public CampaignScreen(Terminal terminal) {
    this.terminal = terminal;
    this.line = new ProgressLine(terminal);
  }

  public void showExpired(List<KnownFinding> known) {
    known.stream().filter(KnownFinding::hasExpired).forEach(entry -> log("expired: " + entry));
  }

  @Override
  public synchronized void log(String message) {
    terminal.warn("labrys: " + message + "\n");
    lastLogNanos = System.nanoTime();
  }

  @Override
  public Path displayPath(Path path) {
    return terminal.displayPath(path);
  }

  @Override
  public synchronized void found(Finding finding, Optional<Reproduction> run) {
    TerminalLayout heading =
        new TerminalLayout(terminal.style())
            .paragraph(
                TerminalLayout.Tone.BAD,
                ++findings + ". ",
                "%s, in %s after %s%s"
                    .formatted(
                        finding.title(),
                        finding.firstRun(),
                        Seconds.format(System.nanoTime() - startNanos, 1),
                        run.map(saved -> ": " + terminal.displayPath(saved.folder().path()))
                            .orElse("")));
    terminal.print(heading.blank());
    run.ifPresent(saved -> tell(saved.story()));
  }

  /// Prints a story, unless the user has already seen it.
  private synchronized void tell(Story story) {
    if (told.add(story.withHints(List.of()))) {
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

    if (!terminal.showsProgress() && System.nanoTime() - lastLogNanos >= LOG_INTERVAL_NANOS) {
      log(status);
    }
  }

  /// Prints the summary, and returns the exit code.
  public int conclude(PublishedResults published) {
    Results results = published.results();
    Summary summary = published.summary(terminal::displayPath);
    SummaryText text = new SummaryText(summary);
    published
        .attachments()
        .forEach((title, page) ->
            terminal.print("%s: %s%n".formatted(title, terminal.displayPath(page))));

    // Shards leave this to the merge, and tests to their framework, so each finding appears once.
    if (results.shard().isEmpty() && results.origin().kind() != CampaignOrigin.Kind.TEST) {
      publishToGitHub(text);
    }

    summary.failures().stream()
        .findFirst()
        .filter(first -> !told.contains(first.story().withHints(List.of())))
        .ifPresent(first -> {
          terminal.say("A run of %s:\n\n".formatted(first.title()));
          tell(first.story());
        });
    terminal.print(text.terminal(published.describePage(terminal::displayPath), terminal.style()));
    return ExitCode.of(results.status()).code();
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
      log("cannot write the job summary: " + ErrorDiagnosis.messageOf(e));
    }
  }
}
