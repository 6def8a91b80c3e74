package dev.labrys.harness.suite.results;

import dev.labrys.checker.Status;
import dev.labrys.harness.engine.spec.AtomicFile;
import dev.labrys.harness.engine.spec.JsonFiles;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.report.IndexListing;
import dev.labrys.harness.report.IndexPage;
import dev.labrys.harness.report.RunReport;
import dev.labrys.harness.report.Summary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Keeps one test's row in `runs/index.html` current, from its start to its verdict.
///
/// Each test writes a small [IndexListing] into its own directory, and the page is made from all of
/// them. So concurrent commands need no lock, and deleting a directory removes its row. No verdict
/// depends on the index, and errors in writing it are ignored. This class is thread-safe.
public final class IndexRowUpdater implements AutoCloseable {
  public static final String DEFAULT_DIRECTORY = "runs";
  public static final String PAGE = "index.html";

  private static final String FILE = "listing.json";
  private static final int MAX_ROWS = 1_000;
  private static final int MAX_WRITES = 3;
  private static final long INTERVAL_SECONDS = 3;

  private final Path directory;
  private final Path folder;
  private final IndexListing.Kind kind;
  private final String title;
  private final long startedMillis = System.currentTimeMillis();
  private final ScheduledExecutorService writer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("index").factory());
  private final List<IndexListing.SavedRun> findings = new CopyOnWriteArrayList<>();
  private volatile List<String> progress = List.of("starting");

  /// Lists the test in `folder` as running.
  ///
  /// @param directory the directory of the index, which contains `folder`
  public IndexRowUpdater(Path directory, Path folder, IndexListing.Kind kind, String title) {
    this.directory = directory.toAbsolutePath().normalize();
    this.folder = folder;
    this.kind = kind;
    this.title = title;
    Future<?> _ =
        writer.scheduleWithFixedDelay(
            () -> write(true, Optional.empty(), progress), 1, INTERVAL_SECONDS, TimeUnit.SECONDS);
  }

  public void showProgress(List<String> lines) {
    progress = List.copyOf(lines);
  }

  public void addFinding(String name, Path run) {
    findings.add(new IndexListing.SavedRun(name, directory.relativize(run).toString()));
  }

  /// Records the verdict, and replaces the findings with their final runs.
  public void finish(Status verdict, List<String> lines, List<Summary.Item> failures) {
    findings.clear();
    failures.stream()
        .filter(each -> !each.directories().isEmpty())
        .forEach(each -> addFinding(each.title(), each.directories().getLast()));
    finish(verdict, lines);
  }

  /// Records the verdict, and keeps the findings so far.
  public void finish(Status verdict, List<String> lines) {
    writer.close();
    write(false, Optional.of(verdict), lines);
  }

  public void finish(RunReport report) {
    finish(report.conclusion().status(), describe(report));
  }

  @Override
  public void close() {
    if (!writer.isShutdown()) {
      writer.close();
      write(
          false,
          Optional.empty(),
          List.of("It failed or was interrupted before it had a verdict."));
    }
  }

  private void write(boolean isRunning, Optional<Status> verdict, List<String> lines) {
    write(
        directory,
        folder,
        new IndexListing(
            kind,
            title,
            startedMillis,
            System.currentTimeMillis(),
            isRunning,
            verdict,
            lines,
            List.copyOf(findings)));
  }

  private static void write(Path directory, Path folder, IndexListing listing) {
    try {
      JsonFiles.write(folder.resolve(FILE), listing);
      writePage(directory);
    } catch (IOException | RuntimeException _) {
      // A full disk also fails the test's own files, and is reported there.
    }
  }

  /// Updates the row of a run that has been checked again, if it has one.
  public static void revise(Path run, RunReport report) {
    if (!Files.exists(run.resolveSibling(PAGE))) {
      return;
    }
    read(run)
        .ifPresent(old ->
            write(
                run.resolveSibling(""),
                run,
                new IndexListing(
                    old.kind(),
                    old.title(),
                    old.startedMillis(),
                    old.updatedMillis(),
                    false,
                    Optional.of(report.conclusion().status()),
                    describe(report),
                    List.of())));
  }

  private static List<String> describe(RunReport report) {
    return List.of(
        report.stories().stream()
            .map(story -> story.violation().describe())
            .findFirst()
            .orElseGet(report.conclusion().reasons()::getFirst));
  }

  /// Writes the page, unless the directory has an `index.html` that is not an index of tests.
  public static void writePage(Path directory) throws IOException {
    Path page = directory.resolve(PAGE);
    if (Files.exists(page) && !IndexPage.isOne(page)) {
      return;
    }
    // Another command may finish meanwhile, and this page would then replace a newer one.
    SequencedMap<Path, IndexListing> written = null;
    for (int attempt = 0; attempt < MAX_WRITES; attempt++) {
      SequencedMap<Path, IndexListing> current = list(directory);
      if (current.equals(written)) {
        return;
      }
      AtomicFile.write(page, new IndexPage(directory, current)::write);
      written = current;
    }
  }

  /// Returns the latest tests of a directory by their folders, the newest first.
  public static SequencedMap<Path, IndexListing> list(Path directory) {
    SequencedMap<Path, IndexListing> listings = new LinkedHashMap<>();
    // The nights of a suite are one level further down.
    children(directory)
        .flatMap(
            child -> new RunFolder(child).hasGeneratedName() ? Stream.of(child) : children(child))
        .filter(child -> Files.exists(child.resolve(FILE)))
        .sorted(Comparator.comparing(Path::getFileName).reversed())
        .limit(MAX_ROWS)
        .flatMap(child -> read(child).map(listing -> Map.entry(child, listing)).stream())
        .sorted(Comparator.comparingLong(entry -> -entry.getValue().startedMillis()))
        .forEach(entry -> listings.put(entry.getKey(), entry.getValue()));
    return listings;
  }

  private static Stream<Path> children(Path parent) {
    try (Stream<Path> children = Files.list(parent)) {
      return children.toList().stream();
    } catch (IOException _) {
      return Stream.empty();
    }
  }

  private static Optional<IndexListing> read(Path folder) {
    try {
      return Optional.of(JsonFiles.read(folder.resolve(FILE), IndexListing.class));
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
