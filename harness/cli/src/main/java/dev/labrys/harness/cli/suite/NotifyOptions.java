package dev.labrys.harness.cli.suite;

import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.spec.JsonFiles;
import dev.labrys.harness.report.Markdown;
import dev.labrys.harness.report.SummaryText;
import dev.labrys.harness.suite.results.Nights;
import dev.labrys.harness.suite.results.Results;
import dev.labrys.harness.suite.results.ResultsFolder;
import dev.labrys.harness.suite.results.Summarizer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Tells a team when a night differs from the one before, through a command or a webhook.
final class NotifyOptions {
  /// The URL of a webhook is a secret, so it is never read from a file or an option, or printed.
  private static final String WEBHOOK = ExternalCommand.WEBHOOK_VARIABLE;

  /// The file which says that a night has no news left to send. Without it, the next night
  /// notifies.
  private static final String RECEIPT = "notified";

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @Option(
      names = "--notify",
      paramLabel = "COMMAND",
      description =
          "Shell command to run if the night differs from the one before. It gets the summary as"
              + " Markdown on standard input, and the variables LABRYS_VERDICT, LABRYS_HEADLINE and"
              + " LABRYS_REPORT. If LABRYS_WEBHOOK is set, a message is also posted to that URL.")
  private @Nullable String command;

  /// The body that Slack, Mattermost and Google Chat accept.
  private record Message(String text) {}

  /// Sends the notifications, if there is news. Their failure does not change the verdict.
  void send(Terminal terminal, Results results, Nights earlier, ResultsFolder folder) {
    // A shard leaves this to the merge.
    String url = terminal.environment().getOrDefault(WEBHOOK, "");
    if (results.night().isEmpty()
        || results.shard().isPresent()
        || (command == null && url.isEmpty())) {
      return;
    }
    // A resumed night has reported its interruption, which is no longer true.
    boolean wasReported = folder.path().resolve(RECEIPT).toFile().delete();
    if (wasReported
        || earlier.differFrom(results)
        || !Files.exists(earlier.all().getLast().folder().path().resolve(RECEIPT))) {
      SummaryText text =
          new SummaryText(
              new Summarizer(results, earlier, folder, terminal::displayPath).summary());
      List<String> problems = new ArrayList<>();
      if (command != null) {
        run(command, text, folder, terminal).ifPresent(problems::add);
      }
      if (!url.isEmpty()) {
        post(url, Markdown.withoutLinks(text.message()) + "\nReport: " + location(folder, terminal))
            .ifPresent(problem -> problems.add(WEBHOOK + ": " + problem));
      }
      problems.forEach(problem -> terminal.warn("labrys: cannot notify: %s%n".formatted(problem)));
      if (!problems.isEmpty()) {
        return;
      }
    }
    try {
      Files.writeString(folder.path().resolve(RECEIPT), "");
    } catch (IOException _) {
      // The next night notifies again.
    }
  }

  /// Returns the address of the job in GitHub Actions, which shows the summary, or else the page.
  private static String location(ResultsFolder folder, Terminal terminal) {
    Map<String, String> variables = terminal.environment();
    return variables.containsKey("GITHUB_RUN_ID")
        ? "%s/%s/actions/runs/%s"
            .formatted(
                variables.get("GITHUB_SERVER_URL"),
                variables.get("GITHUB_REPOSITORY"),
                variables.get("GITHUB_RUN_ID"))
        : terminal.displayPath(folder.page()).toString();
  }

  private static Optional<String> run(
      String script, SummaryText text, ResultsFolder folder, Terminal terminal) {
    ProcessBuilder builder =
        ExternalCommand.builder(List.of("sh", "-c", script))
            .directory(terminal.path("").toAbsolutePath().toFile());
    builder
        .environment()
        .putAll(
            Map.of(
                "LABRYS_VERDICT",
                text.summary().status().word(),
                "LABRYS_HEADLINE",
                text.summary().line(),
                "LABRYS_REPORT",
                folder.page().toString()));
    try {
      terminal.warn(new ExternalCommand(builder).input(text.markdown()).timeout(TIMEOUT).output());
      return Optional.empty();
    } catch (ExternalCommand.FailedException e) {
      return Optional.of("the command of --notify %s%n%s".formatted(e.reason(), e.lastOutput()));
    } catch (IOException e) {
      return Optional.of("--notify: " + e.getMessage());
    }
  }

  /// Returns why the message was not accepted, if it was not.
  private static Optional<String> post(String url, String message) {
    // Slack writes its links and mentions in angle brackets.
    String escaped = message.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    HttpClient client = HttpClient.newHttpClient();
    try {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(url))
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString(JsonFiles.line(new Message(escaped))))
              .build();
      int status =
          client
              .sendAsync(request, HttpResponse.BodyHandlers.discarding())
              .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
              .join()
              .statusCode();
      return status / 100 != 2
          ? Optional.of("the server answered with status " + status)
          : Optional.empty();
    } catch (IllegalArgumentException _) {
      return Optional.of("it is not an HTTP URL");
    } catch (CompletionException e) {
      return Optional.of(
          "the request failed with "
              + Objects.requireNonNullElse(e.getCause(), e).getClass().getSimpleName());
    } finally {
      client.shutdownNow();
    }
  }
}
