package dev.labrys.harness.suite.results;

import dev.labrys.harness.report.IndexListing;
import dev.labrys.harness.report.Summary;
import dev.labrys.harness.search.campaign.Finding;
import dev.labrys.harness.search.campaign.ProgressMonitor;
import dev.labrys.harness.search.campaign.Reproduction;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Lists a hunt, a suite or a test in the index while it runs, and then writes its results. It
/// passes all progress on to another monitor.
public final class ResultsPublisher implements ProgressMonitor {
  private final ResultsFolder folder;
  private final ProgressMonitor next;
  private final CampaignOrigin origin;
  private volatile Optional<IndexRowUpdater> index = Optional.empty();

  public ResultsPublisher(ResultsFolder folder, CampaignOrigin origin, ProgressMonitor next) {
    this.folder = folder;
    this.origin = origin;
    this.next = next;
  }

  /// Lists the test in the index, until the result is closed.
  public Closeable list() {
    IndexListing.Kind kind =
        switch (origin.kind()) {
          case HUNT -> IndexListing.Kind.HUNT;
          case SUITE -> IndexListing.Kind.NIGHT;
          case TEST -> IndexListing.Kind.TEST;
        };
    IndexRowUpdater row = new IndexRowUpdater(folder.out(), folder.path(), kind, origin.title());
    index = Optional.of(row);
    return row::close;
  }

  @Override
  public void log(String message) {
    next.log(message);
  }

  @Override
  public Path displayPath(Path path) {
    return next.displayPath(path);
  }

  @Override
  public void found(Finding finding, Optional<Reproduction> run) {
    run.ifPresent(
        saved -> index.ifPresent(row -> row.addFinding(finding.title(), saved.folder().path())));
    next.found(finding, run);
  }

  @Override
  public Closeable show(Supplier<String> status) {
    return next.show(() -> {
      String text = status.get();
      index.ifPresent(row -> row.showProgress(List.of(text)));
      return text;
    });
  }

  /// Writes the results and their reports. The verdict stands even if that fails.
  ///
  /// @param attachments further reports, by the text of their links
  public PublishedResults publish(Results results, Nights earlier, Map<String, Path> attachments) {
    boolean isSaved = true;
    try {
      folder.write(results, earlier, attachments, false);
    } catch (IOException | RuntimeException e) {
      log("the results and their page could not be saved: " + e);
      isSaved = false;
    }
    PublishedResults published =
        new PublishedResults(results, earlier, folder, attachments, isSaved);
    Summary summary = published.summary(UnaryOperator.identity());
    index.ifPresent(
        row -> row.finish(results.status(), List.of(summary.headline()), summary.failures()));
    return published;
  }
}
