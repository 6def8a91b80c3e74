package dev.labrys.harness.cli.run;

import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.harness.cli.terminal.CountArgument;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.ProgressLine;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.store.ReplayCommands;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.harness.systemfile.Systems;
import dev.labrys.harness.systemfile.Workspace;
import dev.labrys.history.Seed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `labrys lab`: starts the Go tool that runs the tests of a lab, and relays its output.
@Command(
    name = "lab",
    header = "Run the tests of an MIT Raft lab many times, in virtual time.",
    description =
        "Prints the passes and failures of each test in your tree, and commands that replay the"
            + " failures. The tree's code is not sandboxed. Exits with 1 if a run failed or"
            + " hung, 4 if one was aborted, 3 if all were skipped, 64 if no test matches, and 69"
            + " if the tests can't be built. See docs/tutorials/labs.md.",
    footer = {"  # Run each test of part 3B 1,000 times", "  labrys lab ~/6.5840 3B --runs 1000"})
public final class MitLabCommand implements Callable<Integer> {
  /// The tool adds this to the exit code of a result, to distinguish it from its own failures.
  private static final int EXIT_OFFSET = 10;

  private static final String PROGRESS_PREFIX = "\0";

  private final Terminal terminal;

  @Parameters(index = "0", paramLabel = "DIR", description = "Your checkout of the labs.")
  private String directory = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "TESTS",
      description = "A part such as 3B, a test, or a regular expression. Default: all.")
  private String tests = "";

  @Option(
      names = "--runs",
      paramLabel = "N",
      converter = CountArgument.class,
      description = "Runs of each test; a single run prints its output. Default: ${DEFAULT-VALUE}.")
  private long runs = 10;

  @Option(
      names = {"-p", "--parallel"},
      paramLabel = "N",
      description = "Number of concurrent runs. Default: the number of CPUs.")
  private int parallel = Runtime.getRuntime().availableProcessors();

  @Option(
      names = {"-s", "--seed"},
      paramLabel = "SEED",
      description = "Seed of each test's first run; later runs count up. Default: a random seed.")
  private long seed = Seed.random().number();

  @Option(
      names = "--cpu-limit",
      hidden = true,
      paramLabel = "TIME",
      description = "CPU time after which a run is aborted. Default: ${DEFAULT-VALUE}.",
      defaultValue = "1m")
  private Duration cpuLimit = Duration.ZERO;

  public MitLabCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    ProgressLine progress = new ProgressLine(terminal);
    CountDownLatch done = new CountDownLatch(1);
    try (Workspace workspace = new Workspace()) {
      Process tool = ExternalCommand.builder(command(workspace, progress)).start();
      // On SIGTERM, the tool kills its processes and prints the results so far.
      terminal.onInterrupt(tool.toHandle()::destroy, done);
      tool.inputReader(StandardCharsets.UTF_8).lines().forEach(line -> show(line, progress));
      terminal.warn(new String(tool.getErrorStream().readAllBytes(), StandardCharsets.UTF_8));
      int code = tool.waitFor() - EXIT_OFFSET;
      boolean isResult = ExitCode.byCode().stream().anyMatch(known -> known.code() == code);
      return isResult ? code : ExitCode.UNAVAILABLE.code();
    } finally {
      progress.clear();
      done.countDown();
    }
  }

  private List<String> command(Workspace workspace, ProgressLine progress) throws IOException {
    SystemUnderTest system = Systems.named(terminal.path(directory).toAbsolutePath().toString());
    terminal.warn("labrys: testing %s%n".formatted(system.reference()));
    List<String> replay = new ArrayList<>(List.of(ReplayCommands.launcher()));
    ReplayCommands.add(replay, "lab", system.reference());
    progress.show("building the tests");
    List<String> command = new ArrayList<>(workspace.buildLabTests(system));
    command.addAll(List.of("-tests=" + tests, "-runs=" + runs, "-parallel=" + parallel));
    command.add("-seed=" + Long.toUnsignedString(seed));
    command.add("-cpu-limit=" + cpuLimit.toMillis() + "ms");
    command.add("-command=" + String.join(" ", replay));
    return command;
  }

  private void show(String line, ProgressLine progress) {
    if (line.startsWith(PROGRESS_PREFIX)) {
      progress.show(line.substring(PROGRESS_PREFIX.length()));
    } else {
      progress.clear();
      terminal.print(line + "\n");
    }
  }
}
