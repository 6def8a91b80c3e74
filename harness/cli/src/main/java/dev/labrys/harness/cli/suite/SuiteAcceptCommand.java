package dev.labrys.harness.cli.suite;

import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.report.Summary;
import dev.labrys.harness.report.TerminalLayout;
import dev.labrys.harness.search.campaign.ProgressMonitor;
import dev.labrys.harness.suite.Suite;
import dev.labrys.harness.suite.results.Nights;
import dev.labrys.harness.suite.results.Results;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/// `labrys suite accept`: marks a finding as known, so that it does not fail the suite.
@Command(
    name = "accept",
    header = "Mark a finding as known, so that it does not fail the suite.",
    description =
        "Adds the finding to the 'known' list in the suite file. After the given date,"
            + " it fails the suite again.",
    footer = {
      "  # Accept a finding until its fix is released",
      "  labrys suite accept stale-read-3a9c suite.yaml --issue 418 --until 2027-03-01"
    })
public final class SuiteAcceptCommand implements Callable<Integer> {
  private final Terminal terminal;

  @ParentCommand private SuiteCommand shared = new SuiteCommand();

  @Parameters(
      index = "0",
      paramLabel = "FINDING",
      description = "Finding ID from the suite report, such as stale-read-3a9c.")
  private String finding = "";

  @Parameters(index = "1", paramLabel = "FILE", description = "Suite file to update.")
  private String file = "";

  @Option(
      names = "--issue",
      required = true,
      paramLabel = "URL",
      description = "Issue that tracks the bug.")
  private String issue = "";

  @Option(
      names = "--until",
      required = true,
      paramLabel = "DATE",
      description = "Expiry date, as YYYY-MM-DD.")
  private String until = "";

  public SuiteAcceptCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException {
    if (!finding.matches("[a-z0-9-]+-[0-9a-f]{4}")) {
      throw CommandFailure.usage("expected a finding ID such as stale-read-3a9c, not " + finding);
    }
    if (issue.matches("(?s).*[\"\\\\\n].*")) {
      throw CommandFailure.usage("--issue must not contain quotes, backslashes or line breaks");
    }
    Summary.Item _ = shared.finding(terminal, file, finding);
    Path path = terminal.path(file);
    String updated = updated(Files.readAllLines(path), KnownFinding.of(finding, issue, date()));
    // Validate before writing the file.
    Suite suite = Suite.parse(path.toAbsolutePath().normalize(), updated);
    Files.writeString(path, updated);
    terminal.print("accepted until %s: %s%n".formatted(until, finding));
    terminal.say("Until then, other bugs with the same symptom are accepted too.");
    predict(suite);
    return ExitCode.SUCCESS.code();
  }

  /// Says whether a night like the last one would pass now.
  private void predict(Suite suite) throws IOException {
    Results last =
        Nights.read(terminal.folder(shared.out()), suite.name(), ProgressMonitor.NONE)
            .results()
            .getLast()
            .accepting(suite.known().stream().filter(entry -> !entry.hasExpired()).toList());
    if (last.verdict().passes()) {
      terminal.say("A night like the last one would now be valid.");
      return;
    }
    TerminalLayout text =
        new TerminalLayout(terminal.style())
            .paragraph(
                TerminalLayout.Tone.WARNING,
                "",
                "The suite will stay red: a night like the last one would be %s."
                    .formatted(last.status().word()));
    last.total().found().forEach(other -> text.field("finding", other.id() + " is not accepted"));
    last.verdict().reasons().forEach(reason -> text.field("problem", reason));
    if (last.tests().stream()
        .anyMatch(part -> !part.verdict().isDecided() && part.tally().runsWith(finding) > 0)) {
      text.text(
          "If the finding is rare, further runs make up for it. If most runs show it, remove that"
              + " combination, or move it to a second entry under 'systems' with 'expect:"
              + " violation'.");
    }
    terminal.print(text);
  }

  /// Adds `known` at the top of the suite's list, in place of an earlier acceptance of the same
  /// finding.
  private static String updated(List<String> original, KnownFinding known) {
    List<String> lines = new ArrayList<>(original);
    lines.removeIf(line -> line.strip().startsWith("- {finding: " + known.finding() + ", issue:"));
    lines.replaceAll(line -> line.matches("known: *(\\[ *\\] *)?(#.*)?") ? "known:" : line);
    if (!lines.contains("known:")) {
      lines.add("known:");
    }
    int start = lines.indexOf("known:") + 1;
    String marker =
        lines.stream()
            .skip(start)
            .filter(line -> line.strip().startsWith("- "))
            .findFirst()
            .map(item -> item.substring(0, item.indexOf('-') + 2))
            .orElse("  - ");
    lines.add(start, marker + known);
    return String.join("\n", lines) + "\n";
  }

  private LocalDate date() {
    try {
      LocalDate date = LocalDate.parse(until);
      if (date.isAfter(LocalDate.now(ZoneOffset.UTC))) {
        return date;
      }
    } catch (DateTimeParseException e) {
      // Reported below.
    }
    throw CommandFailure.usage("--until: expected a date in the future, such as 2027-03-01");
  }
}
