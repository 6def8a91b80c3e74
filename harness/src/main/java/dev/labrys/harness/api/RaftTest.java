package dev.labrys.harness.api;

import dev.labrys.checker.Status;
import dev.labrys.cluster.ClientFactory;
import dev.labrys.cluster.NodeFault;
import dev.labrys.harness.cli.Labrys;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.results.RunIndex;
import dev.labrys.harness.systemfile.artifacts.JavaCode;
import dev.labrys.history.PublicApi;
import dev.labrys.workload.Workload;
import dev.labrys.workload.Workloads;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A test of a cluster: a system, a workload, a client and faults.
///
/// ```java
/// RaftTest.of("etcd").nodes(3).workload(new Tickets()).faults("partition,kill").run().assertValid();
/// ```
///
/// [#run] and [#hunt] are the commands of the same names, with their defaults, output and reports.
/// They execute in this process. A saved run names each object by its class, so that `labrys
/// replay` and `labrys shrink` can create it again. An object must therefore be a record of plain
/// values, or belong to a static class without fields.
///
/// A test is immutable: each method returns a changed copy.
@PublicApi
public final class RaftTest {
  private final List<String> arguments;
  private final List<String> faults;
  private final List<NodeFault> ownFaults;
  private final Path directory;

  private RaftTest(
      List<String> arguments, List<String> faults, List<NodeFault> ownFaults, Path directory) {
    this.arguments = arguments;
    this.faults = faults;
    this.ownFaults = ownFaults;
    this.directory = directory;
  }

  /// Returns the default test of a built-in system, a system file or a cluster file.
  public static RaftTest of(String system) {
    return new RaftTest(List.of(system), List.of(), List.of(), Path.of(RunIndex.DEFAULT_DIRECTORY));
  }

  /// Selects one of Labrys's own workloads, such as `bank` or `register:keys=5`.
  public RaftTest workload(String name) {
    return option("--workload", name);
  }

  public RaftTest workload(Workload workload) {
    boolean isBuiltIn =
        Workloads.BUILT_IN.members().stream()
            .anyMatch(each -> each.getClass() == workload.getClass());
    return (isBuiltIn ? this : with(workload)).workload(workload.name());
  }

  /// Replaces the client of the system. The test then needs real nodes.
  public RaftTest client(ClientFactory client) {
    return with(client);
  }

  /// Replaces the default faults of a run, as `--faults` does. A hunt draws its own.
  public RaftTest faults(String kinds) {
    return new RaftTest(arguments, plus(faults, kinds), ownFaults, directory);
  }

  /// Adds a fault of your own to the others. The test then needs real nodes.
  public RaftTest fault(NodeFault fault) {
    return new RaftTest(with(fault).arguments, faults, plus(ownFaults, fault), directory);
  }

  public RaftTest nodes(int count) {
    return option("--nodes", count);
  }

  /// Selects `processes`, `containers` or `simulation`.
  public RaftTest deploy(String kind) {
    return option("--deploy", kind);
  }

  /// Changes a setting of the system.
  public RaftTest set(String key, Object value) {
    return option("--set", key + "=" + value);
  }

  /// Sets the duration of a run's load, or the time limit of a hunt.
  public RaftTest time(Duration time) {
    return option("--time", time.toMillis() + "ms");
  }

  public RaftTest seed(long seed) {
    return option("--seed", seed);
  }

  /// Sets the directory below which results are saved, instead of `runs`.
  public RaftTest savingTo(Path other) {
    return new RaftTest(arguments, faults, ownFaults, other);
  }

  /// Adds any other option of `labrys run` or `labrys hunt`, such as `option("--runs", 500)`.
  public RaftTest option(String name, Object value) {
    return new RaftTest(plus(arguments, name + "=" + value), faults, ownFaults, directory);
  }

  private RaftTest with(Object object) {
    return option("--java", JavaCode.of(object));
  }

  /// Performs one run.
  ///
  /// @throws IllegalStateException if the test can't be performed; the message says why
  public Result run() {
    Stream<String> commands = ownFaults.stream().map(fault -> "command:name=" + fault.name());
    String all = Stream.concat(faults.stream(), commands).collect(Collectors.joining(","));
    return (faults.isEmpty() ? this : option("--faults", all)).execute("run");
  }

  /// Searches for violations with many randomized runs, and shrinks those found in simulation.
  ///
  /// @throws IllegalStateException if the test can't be performed; the message says why
  public Result hunt() {
    if (!faults.isEmpty()) {
      throw new IllegalStateException(
          "a hunt draws its own faults; restrict them with option(\"--scenario\", NAMES)");
    }
    return execute("hunt");
  }

  private Result execute(String command) {
    try {
      // Concurrent tests must each find their own results.
      Path out = Files.createTempDirectory(Files.createDirectories(directory), "test-");
      ByteArrayOutputStream text = new Transcript();
      PrintStream stream = new PrintStream(text, true, StandardCharsets.UTF_8);
      int code =
          Labrys.run(
              new Terminal(
                  new Terminal.Streams(InputStream.nullInputStream(), stream, stream),
                  Set.of(),
                  Path.of("")),
              Stream.concat(Stream.of(command, "--out=" + out), arguments.stream())
                  .toArray(String[]::new));
      RunIndex.writePage(directory);
      String output = text.toString(StandardCharsets.UTF_8);
      return RunIndex.list(out).entrySet().stream()
          .flatMap(listed ->
              listed.getValue().verdict().stream()
                  .filter(status -> ExitCode.of(status).code() == code)
                  .map(status -> new Result(status, listed.getKey(), output)))
          .findFirst()
          .orElseThrow(() -> new IllegalStateException("the test has no verdict:\n" + output));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static <T> List<T> plus(List<T> items, T item) {
    return Stream.concat(items.stream(), Stream.of(item)).toList();
  }

  /// Keeps what a command prints, and shows it as well.
  private static final class Transcript extends ByteArrayOutputStream {
    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
      super.write(bytes, offset, length);
      System.out.write(bytes, offset, length);
    }
  }

  /// The verdict of a run or a hunt.
  ///
  /// @param folder the directory with its `results.json` and its report
  /// @param output what the command has printed
  public record Result(Status status, Path folder, String output) {
    /// Throws an [AssertionError] with the output, unless the verdict is valid.
    public void assertValid() {
      if (status != Status.VALID) {
        throw new AssertionError("the test is %s:%n%s".formatted(status.word(), output));
      }
    }
  }
}
