package dev.labrys.harness.cli;

import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import java.util.LinkedHashSet;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `labrys manual`: prints the man page.
@Command(name = "manual", header = "Print the man page.", hidden = true)
public final class ManualCommand implements Callable<Integer> {
  private static final int WIDTH = 78;

  private final Terminal terminal;

  @Spec private CommandSpec spec = CommandSpec.create();

  public ManualCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() {
    CommandSpec labrys = spec.root();
    terminal.print(
        ".TH LABRYS 1%n.SH NAME%nlabrys \\- %s%n"
            .formatted(String.join(" ", labrys.usageMessage().header())));
    describe(labrys.commandLine());
    return ExitCode.SUCCESS.code();
  }

  private void describe(CommandLine command) {
    CommandSpec commandSpec = command.getCommandSpec();
    commandSpec.usageMessage().width(WIDTH);
    String help = command.getUsageMessage(Help.Ansi.OFF).replace("\\", "\\e");
    terminal.print(
        ".SH %s%n.nf%n%s%n.fi%n"
            .formatted(commandSpec.qualifiedName(), help.replaceAll("(?m)^(?=[.'])", "\\\\&")));
    new LinkedHashSet<>(command.getSubcommands().values())
        .stream()
            .filter(subcommand -> !subcommand.getCommandSpec().usageMessage().hidden())
            .forEach(this::describe);
  }
}
