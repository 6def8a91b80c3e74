package dev.labrys.harness.cli;

import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;

/// Lists the commands in `labrys --help`, grouped by purpose.
final class CommandGroups {
  private record Group(String title, List<String> commands) {}

  private static final List<Group> GROUPS =
      List.of(
          new Group(
              "Test a system",
              List.of("run", "hunt", "survive", "suite", "systems", "lab", "repro")),
          new Group(
              "Work with results", List.of("open", "replay", "shrink", "keep", "check", "merge")),
          new Group("Maintain this machine", List.of("doctor", "clean")));

  private CommandGroups() {}

  static String render(Help help) {
    Map<String, Help> commands = help.subcommands();
    StringBuilder text = new StringBuilder();
    for (Group group : GROUPS) {
      text.append("%n%s:%n".formatted(group.title()));
      for (String name : group.commands()) {
        Help command = commands.get(name);
        if (command != null) {
          String summary = String.join(" ", command.commandSpec().usageMessage().header());
          text.append("  %-11s %s%n".formatted(name, summary));
        }
      }
    }
    return text.toString();
  }
}
