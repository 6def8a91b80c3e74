package dev.labrys.harness.suite.results;

import dev.labrys.harness.engine.spec.AtomicFile;
import dev.labrys.harness.engine.spec.JsonFiles;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.report.JUnitReport;
import dev.labrys.harness.report.Summary;
import dev.labrys.harness.report.SummaryPage;
import dev.labrys.harness.report.SummaryText;
import dev.labrys.harness.search.campaign.CampaignOutcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The directory with the [Results] of a hunt, a suite or a test, and the reports on them.
public record ResultsFolder(Path path, CampaignOrigin.Kind kind) {
  public ResultsFolder {
    path = path.toAbsolutePath().normalize();
  }

  /// Creates a new directory below `out`.
  public static ResultsFolder create(Path out, CampaignOrigin origin) throws IOException {
    RunFolder folder =
        origin.kind() == CampaignOrigin.Kind.SUITE
            ? RunFolder.create(out.resolve(origin.name()), "night", Instant.now())
            : RunFolder.create(out, "summary", Instant.now());
    return new ResultsFolder(folder.path(), origin.kind());
  }

  /// Returns the directory of the saved runs. Those of a night are kept apart from other nights.
  public Path runs() {
    return kind == CampaignOrigin.Kind.SUITE ? path.resolve("runs") : path.resolveSibling("");
  }

  /// Returns a saved run, unless it has been deleted. The name is untrusted.
  public Optional<RunFolder> run(String name) {
    return Optional.of(name)
        .filter(text -> text.matches("\\w[\\w.-]*"))
        .map(runs()::resolve)
        .filter(run -> !Files.isSymbolicLink(run) && RunFolder.isRunFolder(run))
        .map(RunFolder::new);
  }

  /// Returns the directory that has the index of all tests.
  public Path out() {
    return kind == CampaignOrigin.Kind.SUITE ? path.resolveSibling("").resolveSibling("") : runs();
  }

  public Path page() {
    return path.resolve("index.html");
  }

  /// Writes the results and all reports. Each file is replaced atomically.
  ///
  /// @param attachments further reports, by the text of their links
  /// @param isRunning whether more results will arrive
  public void write(
      Results results, Nights earlier, Map<String, Path> attachments, boolean isRunning)
      throws IOException {
    JsonFiles.write(path.resolve(Results.FILE), results);
    Summary summary = new Summarizer(results, earlier, this, UnaryOperator.identity()).summary();
    AtomicFile.write(
        page(),
        new SummaryPage(summary, path, out().resolve(IndexRowUpdater.PAGE), attachments, isRunning)
            ::write);
    SummaryText text = new SummaryText(summary);
    write("summary.md", text.markdown());
    List<JUnitReport.Case> combinations =
        results.night().isEmpty()
            ? List.of()
            : results.parts().stream().map(ResultsFolder::testCase).toList();
    write("junit.xml", text.junit(results.origin().name(), combinations).xml());
  }

  private void write(String name, String text) throws IOException {
    AtomicFile.write(path.resolve(name), out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
  }

  private static JUnitReport.Case testCase(Part part) {
    CampaignOutcome verdict = part.verdict();
    String details =
        Stream.concat(
                part.tally().found().stream().map(found -> found.violation().describe()),
                verdict.reasons().stream())
            .collect(Collectors.joining("\n"));
    return new JUnitReport.Case(
        part.label().system(),
        part.label().toString(),
        JUnitReport.Ending.of(verdict.status()),
        part.outcome(),
        details);
  }
}
