package dev.labrys.cli.run;

import dev.labrys.cli.terminal.Diagnosis;
import dev.labrys.cli.terminal.ExitCode;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.SimulatedSystem;
import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.SystemUnderTest;
import dev.labrys.cluster.config.InvalidInputException;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/// `labrys systems`: lists the systems that can be tested.
@Command(
    name = "systems",
    header = "List the built-in systems, or add and check your own.",
    description =
        "Without a command, lists the names that 'labrys hunt' and 'labrys run' accept, and marks"
            + " with ! what they lack on this machine. Your own library or server is described by a"
            + " system file; see docs/reference/system-file.md.",
    commandListHeading = "%nCommands:%n",
    footer = {
      "  # Create a system file and an example node",
      "  labrys systems new mystore",
      "",
      "  # Check that it reports operation outcomes correctly",
      "  labrys systems check mystore/mystore.yaml",
      "",
      "  # Verify that Labrys detects a deliberately broken etcd configuration",
      "  labrys systems check etcd --verify"
    })
public final class SystemsCommand implements Callable<Integer> {

  private final Terminal terminal;

  public SystemsCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() {
    for (SystemUnderTest system : SystemUnderTest.all()) {
      terminal.print("%-17s %s%n".formatted(system.name(), system.description()));
      missing(system).forEach(line -> terminal.print("%-17s ! %s%n".formatted("", line)));
    }
    return ExitCode.SUCCESS.code();
  }

  private static List<String> missing(SystemUnderTest system) {
    try {
      if (system.defaultDeployment() == Deployment.SIMULATION) {
        Optional<SimulatedSystem> _ = system.simulated(SystemSettings.of(Deployment.SIMULATION));
      } else if (system.program(SystemSettings.of(Deployment.PROCESSES))
          instanceof Closeable program) {
        program.close();
      }
      return List.of();
    } catch (SystemMissingException e) {
      return List.of(Diagnosis.messageOf(e));
    } catch (InvalidInputException | IOException e) {
      // The system needs a setting, such as a path. Its description already says so.
      return List.of();
    }
  }
}
