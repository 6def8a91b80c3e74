package dev.labrys.harness.cli;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// The help of `-h`, which fits on one screen: the common options with one sentence each, and an
/// example.
final class ShortHelp {
  /// A command with more options than this shows only the [#COMMON] ones.
  private static final int MAX_OPTIONS = 5;

  private static final Set<String> COMMON =
      Set.of(
          "--time",
          "--nodes",
          "--deploy",
          "--set",
          "--workload",
          "--faults",
          "--seed",
          "--list",
          "--runs",
          "--fail-fast",
          "--ignore",
          "--model",
          "--html",
          "--debug",
          "--trace",
          "--seeds",
          "--notify",
          "--resume");

  private ShortHelp() {}

  static String of(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    StringBuilder text =
        new StringBuilder(String.join(" ", spec.usageMessage().header())).append('\n');
    String more = "\nRun '%s --help' for more.\n".formatted(spec.qualifiedName());
    if (command.getParent() == null) {
      return text + CommandGroups.render(command.getHelp()) + more;
    }
    text.append("\nUsage: ").append(command.getHelp().synopsis(0)).append('\n');
    command
        .getHelp()
        .subcommands()
        .forEach(
            (name, help) -> text.append(row(name, help.commandSpec().usageMessage().header())));
    spec.positionalParameters()
        .forEach(argument -> text.append(row(argument.paramLabel(), argument.description())));
    List<OptionSpec> options =
        spec.options().stream().filter(option -> !option.hidden() && !option.usageHelp()).toList();
    for (OptionSpec option : options) {
      if (options.size() <= MAX_OPTIONS || COMMON.contains(option.longestName())) {
        text.append(
            row(
                String.join(", ", option.names())
                    + (option.arity().min() == 0 ? "" : " " + option.paramLabel()),
                option.description()));
      }
    }
    Stream.of(spec.usageMessage().footer())
        .map(String::strip)
        .filter(line -> line.startsWith("labrys"))
        .findFirst()
        .ifPresent(line -> text.append("\nExample: ").append(line));
    return text + more;
  }

  private static String row(String name, String... description) {
    return "  %-20s  %s\n".formatted(name, description[0].split("(?<=[\\w')]\\.) ", 2)[0]);
  }
}
