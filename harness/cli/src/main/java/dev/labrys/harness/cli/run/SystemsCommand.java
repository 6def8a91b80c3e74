package dev.labrys.harness.cli.run;

import dev.labrys.cluster.Settings;
import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.harness.systemfile.Systems;
import java.util.List;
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
  private final Drivers drivers;

  public SystemsCommand(Terminal terminal, Drivers drivers) {
    this.terminal = terminal;
    this.drivers = drivers;
  }

  @Override
  public Integer call() {
    for (SystemUnderTest system : Systems.all()) {
      terminal.say("%-17s %s%n".formatted(system.name(), system.description()));
      missing(system).forEach(line -> terminal.say("%-17s ! %s%n".formatted("", line)));
    }
    terminal.say(
        "%-17s your own system; create the file with 'labrys systems new'%n"
            .formatted("FILE.yaml"));
    return ExitCode.SUCCESS.code();
  }

  private List<String> missing(SystemUnderTest system) {
    try {
      drivers
          .of(new ClusterPlan(system.name(), system.defaultDeployment(), 1, Settings.NONE))
          .check();
      return List.of();
    } catch (SystemMissingException e) {
      return List.of(ErrorDiagnosis.messageOf(e));
    } catch (InvalidInputException e) {
      // The system needs a setting, such as a path. Its description already says so.
      return List.of();
    }
  }
}
