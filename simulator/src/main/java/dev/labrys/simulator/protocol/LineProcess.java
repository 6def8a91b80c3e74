package dev.labrys.simulator.protocol;

import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.host.TemporaryFolders;
import dev.labrys.sdk.internal.LineReader;
import dev.labrys.sdk.internal.LineWriter;
import dev.labrys.sdk.internal.NodeHost;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// A child process that answers each line with one line, and may print anything. It can't outlive
/// this JVM.
public final class LineProcess implements AutoCloseable {
  private static final int MAX_LINE_BYTES = 1 << 24;
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

  private final ChildProcess process;
  private final StepWatchdog watchdog;
  private final LineReader in;
  private final LineWriter out;

  /// Computes the answers in the child.
  @FunctionalInterface
  public interface Service {
    String answer(String request) throws IOException;
  }

  /// Starts a program that calls [#serve], and waits until it has.
  public LineProcess(List<String> command, Map<String, String> environment) throws IOException {
    Path folder = new TemporaryFolders().create("pipes");
    try {
      Pipes pipes = new Pipes(folder);
      process = pipes.start(command, environment);
      watchdog = new StepWatchdog(pipes, process::cpuTime);
      in = new LineReader(pipes.outputs, MAX_LINE_BYTES);
      out = new LineWriter(pipes.inputs);
      exchange(START_TIMEOUT);
      pipes.releaseChildEnds();
    } finally {
      FileTrees.delete(folder);
    }
  }

  /// Answers the requests of the parent until it has gone.
  public static void serve(Service service) throws IOException {
    try (BufferedReader requests =
            Files.newBufferedReader(Path.of(System.getenv(NodeHost.INPUT_VARIABLE)));
        Writer answers =
            Files.newBufferedWriter(Path.of(System.getenv(NodeHost.OUTPUT_VARIABLE)))) {
      answers.append('\n').flush();
      for (String request = requests.readLine(); request != null; request = requests.readLine()) {
        answers.append(service.answer(request)).append('\n').flush();
      }
    }
  }

  /// Sends a line, and returns the answer.
  ///
  /// @throws IOException if the child has exited or timed out; it is then closed
  public String call(String request, Duration timeout) throws IOException {
    out.text(request).endLine();
    return exchange(timeout);
  }

  private String exchange(Duration timeout) throws IOException {
    watchdog.beginOperation(timeout);
    try {
      out.flush();
      if (!in.nextLine()) {
        // It may still be printing the reason.
        process.awaitExit();
        throw new EOFException();
      }
      return in.text();
    } catch (IOException | IllegalArgumentException e) {
      close();
      throw new IOException("it did not answer" + process.describeOutput(), e);
    } finally {
      watchdog.endOperation();
    }
  }

  @Override
  public void close() {
    process.kill();
    watchdog.close();
  }
}
