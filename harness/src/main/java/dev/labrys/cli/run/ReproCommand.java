package dev.labrys.cli.run;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `labrys repro`: reproduces known failure scenarios.
@Command(
    name = "repro",
    header = "Reproduce a known failure scenario on a real cluster.",
    synopsisSubcommandLabel = "SCENARIO",
    commandListHeading = "%nScenarios:%n")
public final class ReproCommand implements Runnable {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "missing scenario; expected: sleep-stall");
  }
}
