package dev.labrys.harness.suite.results;

import dev.labrys.harness.report.Summary;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;

/// The results of a hunt, a suite or a test, after [ResultsPublisher] has tried to write them.
///
/// @param attachments further reports, by the text of their links
/// @param isSaved whether the results and their page were written
public record PublishedResults(
    Results results,
    Nights earlier,
    ResultsFolder folder,
    Map<String, Path> attachments,
    boolean isSaved) {
  /// Returns the summary of these results.
  ///
  /// @param display converts a path to the form in which it is shown
  public Summary summary(UnaryOperator<Path> display) {
    return new Summarizer(results, earlier, folder, display).summary();
  }

  /// Returns the path of the page, or says that there is none.
  public String describePage(UnaryOperator<Path> display) {
    return isSaved ? display.apply(folder.page()).toString() : "not saved";
  }
}
