package dev.labrys.harness.cli.suite;

import dev.labrys.cluster.config.YamlFields;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `labrys suite init`: creates a suite file.
@Command(
    name = "init",
    header = "Create a suite file.",
    description = "Writes a starter suite that tests labrys-raft.")
public final class SuiteInitCommand implements Callable<Integer> {
  private final Terminal terminal;

  @Parameters(paramLabel = "FILE", description = "Suite file to create.")
  private String file = "";

  public SuiteInitCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException {
    Path path = terminal.newFile(file);
    if (Files.exists(path)) {
      throw CommandFailure.usage(file + " already exists");
    }
    Files.writeString(
        path,
        """
        # See docs/how-to/nightly.md. Run it with: labrys suite run %s
        suite: %s
        # Total time for all runs. If unset, each combination runs until it is valid or invalid.
        # budget: 6h
        time: 30s
        systems:
          - labrys-raft
          # - etcd                                                  # needs Go
          # - mystore.yaml                                          # your own system
          # - staging.yaml                                          # an existing cluster
          # - {system: etcd, set: {reads: local}, expect: violation}
        workloads: [register, cas-register, list-append]
        faults: [partition, kill, pause]
        nodes: [3]
        """
            .formatted(file, name(path)));
    terminal.print("wrote %s%n".formatted(file));
    return ExitCode.SUCCESS.code();
  }

  private static String name(Path file) {
    String name = String.valueOf(file.getFileName()).replaceAll("\\.ya?ml$", "");
    return YamlFields.isName(name) ? name : "nightly";
  }
}
