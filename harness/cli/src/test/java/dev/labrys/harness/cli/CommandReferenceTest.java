package dev.labrys.harness.cli;

import static dev.labrys.harness.cli.GeneratedPage.row;
import static dev.labrys.harness.cli.GeneratedPage.tableHead;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/// Generates the command reference from the help, and limits how much there is to learn.
final class CommandReferenceTest {
  /// Quoted text, an option, or a word that Markdown would misread.
  private static final Pattern CODE =
      Pattern.compile("(?<!\\w)'([^']+)'(?!\\w)|--[a-z-]+(?:=\\S*\\w)?|\\S*[*<$~]\\S*[\\w>]");

  private final CommandSpec root = new Labrys(Terminal.ofProcess()).commandLine().getCommandSpec();

  @Test
  void hasFewVisibleCommands() {
    assertThat(root.commandLine().getHelp().subcommands().keySet()).hasSizeLessThanOrEqualTo(15);
  }

  @Test
  void hasFewVisibleOptions() {
    assertThat(
            commands(root)
                .filter(command -> !command.usageMessage().hidden())
                .flatMap(command -> command.options().stream())
                .filter(option -> !option.hidden())
                .map(OptionSpec::longestName)
                .distinct())
        .as("the visible options; see 'Adding a setting' in CONTRIBUTING.md")
        .hasSizeLessThanOrEqualTo(56);
  }

  @Test
  void shortHelpFitsOnOneScreen() {
    assertThat(commands(root))
        .allSatisfy(command -> {
          String[] arguments =
              (command.qualifiedName() + " -h").substring("labrys ".length()).split(" ");
          assertThat(
                  CommandLineResult.withEnvironment(Path.of(""), Map.of("COLUMNS", "80"), arguments)
                      .out()
                      .lines())
              .as(command.qualifiedName())
              .hasSizeBetween(3, 24)
              .allMatch(line -> line.length() <= 80);
        });
  }

  @Test
  void pageIsCurrent() throws IOException {
    StringBuilder page = new StringBuilder("# Commands\n").append(tableHead("Command", "Purpose"));
    commands(root).skip(1).forEach(command -> page.append(summary(command)));
    page.append("\n## Exit codes\n\nOnly 0 is a pass.\n").append(tableHead("Code", "Meaning"));
    root.usageMessage().exitCodeList().forEach((code, meaning) -> page.append(row(code, meaning)));
    commands(root).forEach(command -> page.append(section(command)));

    GeneratedPage.check("commands.md", page.toString());
  }

  private static Stream<CommandSpec> commands(CommandSpec parent) {
    return Stream.concat(
        Stream.of(parent),
        parent.subcommands().values().stream()
            .map(CommandLine::getCommandSpec)
            .flatMap(CommandReferenceTest::commands));
  }

  private static String summary(CommandSpec command) {
    UsageMessageSpec usage = command.usageMessage();
    return row(
        "[%s](#%s)".formatted(command.qualifiedName(), command.qualifiedName("-")),
        prose(usage.header()) + (usage.hidden() ? " Not listed by `--help`." : ""));
  }

  private static String section(CommandSpec command) {
    UsageMessageSpec usage = command.usageMessage();
    StringBuilder text =
        new StringBuilder(
            "\n## %s\n\n%s\n".formatted(command.qualifiedName(), prose(usage.header())));
    for (String paragraph : String.join("\n", usage.description()).split("\n\n", -1)) {
      if (paragraph.contains("\n  ")) {
        text.append("\n```text\n%s\n```\n".formatted(paragraph));
      } else if (!paragraph.isEmpty()) {
        text.append("\n%s\n".formatted(prose(paragraph)));
      }
    }
    List<ArgSpec> arguments =
        Stream.<ArgSpec>concat(command.positionalParameters().stream(), command.options().stream())
            .filter(argument -> !argument.inherited())
            .toList();
    if (!arguments.isEmpty()) {
      text.append(tableHead("Argument", "Description"));
    }
    arguments.forEach(argument -> text.append(row(syntax(argument), description(argument))));
    if (usage.footer().length > 0) {
      text.append("\n```sh\n%s\n```\n".formatted(String.join("\n", usage.footer()).stripIndent()));
    }
    return text.toString();
  }

  private static String syntax(ArgSpec argument) {
    if (argument instanceof OptionSpec option) {
      String value =
          option.arity().max() == 0
              ? ""
              : (option.arity().min() > 0 ? " %s" : "[=%s]").formatted(option.paramLabel());
      return Stream.of(option.names()).collect(Collectors.joining("`, `", "`", value + "`"));
    }
    String label = argument.paramLabel() + (argument.isMultiValue() ? "..." : "");
    return argument.required() ? "`%s`".formatted(label) : "`[%s]`".formatted(label);
  }

  private static String description(ArgSpec argument) {
    return prose(argument.description())
        + (argument.hidden() ? " Not listed by `--help`." : "")
        + (argument.isOption() && argument.required() ? " Required." : "")
        + (argument.scopeType() == CommandLine.ScopeType.INHERIT
            ? " Subcommands accept it too."
            : "");
  }

  private static String prose(String... lines) {
    return CODE.matcher(String.join(" ", lines))
        .replaceAll(
            code -> Matcher.quoteReplacement("`" + code.group(code.group(1) == null ? 0 : 1) + "`"))
        .replaceAll("docs/([\\w/-]+\\.md)", "[$1](../$1)");
  }
}
