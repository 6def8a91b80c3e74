package dev.labrys.harness.cli.output;

import dev.labrys.harness.cli.terminal.Terminal;
import picocli.CommandLine.Option;

/// The option that prints what is otherwise only on the page.
public final class VerboseOption {
  private final Terminal terminal;

  public VerboseOption(Terminal terminal) {
    this.terminal = terminal;
  }

  @Option(
      names = {"-v", "--verbose"},
      description = "Also print the details that are otherwise only in the report.")
  void set(boolean isVerbose) {
    if (isVerbose) {
      terminal.setVerbose();
    }
  }
}
