package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/// Checks that the `labrys` commands in the documents use only subcommands and options that exist.
/// Values are not checked, because many are placeholders.
final class CommandExamplesTest {
  /// A command in a code span, or at the start of a line up to the first operator of the shell.
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?m)(?:`|^ *(?:\\$ |(?:- )?run: )?)(?:sudo )?(?:\\./)?labrys ([a-z].*?)(?=`| [|&#>]|$)");

  private final CommandLine labrys = new Labrys(Terminal.ofProcess()).commandLine();

  @BeforeEach
  void tolerateErrors() {
    collectErrors(labrys);
  }

  @Test
  void everyCommandParses() throws IOException {
    List<String> problems = new ArrayList<>();
    for (Path document : Documents.all()) {
      if (!document.endsWith("CHANGELOG.md")) {
        rejected(Files.readString(document)).forEach(each -> problems.add(document + ": " + each));
      }
    }

    assertThat(problems).isEmpty();
  }

  @Test
  void rejectsUnknownCommandsAndOptions() {
    String document =
        """
        Try `labrys replay`, `labrys hunt --time TIME` or `labrys hnut`.
        $ ./labrys suite run mine.yaml \\
          --bugdet 1h | less
        labrys run etcd # with the defaults
        """;

    assertThat(rejected(document)).containsExactly("hnut", "suite run mine.yaml --bugdet 1h");
  }

  private List<String> rejected(String document) {
    return COMMAND
        .matcher(document.replaceAll("\\\\\\n *", ""))
        .results()
        .map(command -> command.group(1))
        .filter(this::hasUnknownArguments)
        .toList();
  }

  private boolean hasUnknownArguments(String arguments) {
    ParseResult parsed = labrys.parseArgs(DocumentShell.words(arguments).toArray(String[]::new));
    return parsed.asCommandLineList().stream()
        .flatMap(command -> command.getParseResult().errors().stream())
        .anyMatch(UnmatchedArgumentException.class::isInstance);
  }

  private static void collectErrors(CommandLine command) {
    command.getCommandSpec().parser().collectErrors(true);
    command.getSubcommands().values().forEach(CommandExamplesTest::collectErrors);
  }
}
