package dev.labrys.harness.cli.terminal;

import dev.labrys.checker.Status;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.report.IndexListing;
import dev.labrys.harness.suite.results.IndexRowUpdater;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the run that a command works on if the user names none. For a hunt or a night, that is the
/// run of its first finding.
public final class LatestRun {
  private LatestRun() {}

  public static String any(Terminal terminal) {
    return find(terminal, "", _ -> true);
  }

  public static String invalid(Terminal terminal) {
    return find(
        terminal, "invalid ", listing -> listing.verdict().equals(Optional.of(Status.INVALID)));
  }

  private static String find(Terminal terminal, String adjective, Predicate<IndexListing> filter) {
    Path directory = terminal.path(IndexRowUpdater.DEFAULT_DIRECTORY).toAbsolutePath().normalize();
    Path run =
        IndexRowUpdater.list(directory).entrySet().stream()
            .filter(test -> filter.test(test.getValue()))
            .flatMap(test ->
                Stream.concat(
                    Stream.of(test.getKey()),
                    test.getValue().findings().stream()
                        .map(saved -> directory.resolve(saved.path()))))
            .filter(RunFolder::isRunFolder)
            .map(terminal::displayPath)
            .findFirst()
            .orElseThrow(() ->
                CommandFailure.usage(
                    "there is no saved %srun in ./%s: name one as an argument"
                        .formatted(adjective, IndexRowUpdater.DEFAULT_DIRECTORY)));
    terminal.warn("labrys: using %s, from the latest %stest%n".formatted(run, adjective));
    return run.toString();
  }
}
