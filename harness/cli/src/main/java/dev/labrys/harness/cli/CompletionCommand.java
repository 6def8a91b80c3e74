package dev.labrys.harness.cli;

import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `labrys completion`: prints a shell completion script.
@Command(
    name = "completion",
    hidden = true,
    header = "Print a completion script for bash and zsh.",
    footer = {"  # Enable completion in the current shell", "  source <(labrys completion)"})
public final class CompletionCommand implements Callable<Integer> {
  private final Terminal terminal;

  @Spec private CommandSpec spec = CommandSpec.create();

  public CompletionCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() {
    terminal.print(AutoComplete.bash("labrys", spec.root().commandLine()));
    return ExitCode.SUCCESS.code();
  }
}
