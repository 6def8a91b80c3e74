package dev.labrys.harness.cli.run;

import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.report.IndexListing;
import dev.labrys.harness.suite.results.IndexRowUpdater;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `labrys open`: shows a page in the browser.
@Command(
    name = "open",
    header = "Show all results, or one report, in the browser.",
    description =
        "Opens runs/index.html, which lists all runs, hunts and nights, and follows those in"
            + " progress. It uses the program in $BROWSER, or else the desktop's browser. Without"
            + " either, it only prints the address.",
    footer = {
      "  # Watch a hunt from another terminal",
      "  labrys open",
      "",
      "  # Read the report of the last test",
      "  labrys open latest"
    })
public final class OpenCommand implements Callable<Integer> {
  private static final String LATEST = "latest";

  private final Terminal terminal;

  @Parameters(
      arity = "0..1",
      paramLabel = "WHAT",
      description = "'latest', or the directory of one test or of many. Default: ${DEFAULT-VALUE}.")
  private String target = IndexRowUpdater.DEFAULT_DIRECTORY;

  public OpenCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException {
    String address = page().toUri().toString();
    terminal.print(address + "\n");
    Optional<String> browser = browser();
    if (browser.isEmpty()) {
      terminal.warn(
          "labrys: there is no desktop here; open this address yourself, or set BROWSER\n");
      return ExitCode.SUCCESS.code();
    }
    ProcessBuilder builder = ExternalCommand.builder(List.of(browser.get(), address));
    // The browser belongs to the user, so `labrys clean` must not end it.
    builder.environment().remove(OwnerTag.VARIABLE);
    builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    return ExitCode.SUCCESS.code();
  }

  private Path page() throws IOException {
    String name = target.equals(LATEST) ? IndexRowUpdater.DEFAULT_DIRECTORY : target;
    Path directory = terminal.path(name).toAbsolutePath().normalize();
    Map<Path, IndexListing> tests = IndexRowUpdater.list(directory);
    if (!tests.isEmpty()) {
      IndexRowUpdater.writePage(directory);
    }
    Stream<Path> latest =
        tests.entrySet().stream()
            .limit(target.equals(LATEST) ? 1 : 0)
            .map(test -> test.getKey().resolve(test.getValue().kind().page()));
    return Stream.concat(
            latest,
            Stream.of(
                directory,
                new RunFolder(directory).report(),
                directory.resolve(IndexRowUpdater.PAGE)))
        .filter(page -> page.toString().endsWith(".html") && Files.isRegularFile(page))
        .findFirst()
        .orElseThrow(() ->
            CommandFailure.usage(
                "there are no results in %s; 'labrys run' creates some".formatted(name)));
  }

  private Optional<String> browser() {
    Map<String, String> environment = terminal.environment();
    if (!environment.getOrDefault("BROWSER", "").isEmpty()) {
      return Optional.ofNullable(environment.get("BROWSER"));
    }
    if (System.getProperty("os.name", "").startsWith("Mac")) {
      return Optional.of("open");
    }
    return Optional.of("xdg-open")
        .filter(
            _ -> environment.containsKey("DISPLAY") || environment.containsKey("WAYLAND_DISPLAY"));
  }
}
