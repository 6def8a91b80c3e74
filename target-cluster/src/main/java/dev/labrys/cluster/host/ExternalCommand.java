package dev.labrys.cluster.host;

import dev.labrys.cluster.config.Durations;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs a program to completion, within a timeout.
///
/// Its input and output may contain secrets, so they pass only through pipes. By default, an
/// interrupt does not end it, because cleanup runs on interrupted threads.
public final class ExternalCommand {
  static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);
  private static final int TAIL_CHARS = 2_000;

  /// The variable with the secret URL for notifications, which no child inherits.
  public static final String WEBHOOK_VARIABLE = "LABRYS_WEBHOOK";

  /// The size beyond which output is discarded.
  public static final int MAX_OUTPUT_BYTES = 64 << 20;

  /// Starts the program.
  @FunctionalInterface
  interface Starter {
    Process start() throws IOException;
  }

  /// Writes the standard input of the program.
  @FunctionalInterface
  interface Input {
    void writeTo(OutputStream in) throws IOException;
  }

  private final String name;
  private final Starter starter;
  private boolean areStreamsMerged;
  private final StringBuilder tail = new StringBuilder();
  private Duration timeout = DEFAULT_TIMEOUT;
  private Optional<Input> input = Optional.of(_ -> {});
  private boolean isInterruptible;

  private BiConsumer<Duration, String> progress = (_, _) -> {};

  /// @param builder a builder from [#builder], whose streams are not redirected to files
  public ExternalCommand(ProcessBuilder builder) {
    this(describe(builder.command()), builder::start);
    this.areStreamsMerged = builder.redirectErrorStream();
  }

  /// @param name stands for the program in messages
  ExternalCommand(String name, Starter starter) {
    this.name = name;
    this.starter = starter;
  }

  /// Returns a command line without the text of scripts.
  private static String describe(List<String> command) {
    return command.stream().filter(word -> !word.startsWith("#!")).collect(Collectors.joining(" "));
  }

  public ExternalCommand(List<String> command) {
    this(builder(command));
  }

  /// Returns a builder whose processes carry an [OwnerTag]. Every child process is started from
  /// one, including servers, which have no timeout.
  public static ProcessBuilder builder(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command);
    // A node might write its environment to its log.
    builder.environment().remove(WEBHOOK_VARIABLE);
    builder.environment().put(OwnerTag.VARIABLE, OwnerTag.next().text());
    return builder;
  }

  /// Returns the executable with that absolute path, or with that name on the `PATH`.
  public static Optional<Path> find(String program) {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
        .filter(folder -> !folder.isEmpty())
        .map(folder -> Path.of(folder).resolve(program).toAbsolutePath())
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst();
  }

  /// Runs a program with the defaults, and returns its [output][#output].
  public static String run(String... command) throws IOException {
    return new ExternalCommand(List.of(command)).output();
  }

  public ExternalCommand input(String text) {
    return input(in -> in.write(text.getBytes(StandardCharsets.UTF_8)));
  }

  public ExternalCommand input(Path file) {
    return input(in -> Files.copy(file, in));
  }

  ExternalCommand input(Input source) {
    input = Optional.of(source);
    return this;
  }

  /// Makes standard error part of the output.
  public ExternalCommand mergingErrors() {
    areStreamsMerged = true;
    return this;
  }

  /// Keeps standard input open until the program or this JVM exits.
  public ExternalCommand keepInputOpen() {
    input = Optional.empty();
    return this;
  }

  public ExternalCommand timeout(Duration limit) {
    timeout = limit;
    return this;
  }

  /// Kills the program if the calling thread is interrupted.
  public ExternalCommand interruptible() {
    isInterruptible = true;
    return this;
  }

  /// Regularly passes the elapsed time and the last line of output to `listener`.
  public ExternalCommand onProgress(BiConsumer<Duration, String> listener) {
    progress = listener;
    return this;
  }

  /// Runs the program, and returns its standard output without surrounding white space.
  ///
  /// @throws FailedException if it fails or times out
  /// @throws IOException if it cannot be started
  public String output() throws IOException {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    writeTo(output);
    return output.toString(StandardCharsets.UTF_8).strip();
  }

  /// Like [#output], but `output` keeps what the program has written even if it fails.
  public void writeTo(OutputStream output) throws IOException {
    Process process = starter.start();
    try {
      // This thread ends with the process, which may never read its input.
      input.ifPresent(source ->
          Thread.ofPlatform()
              .daemon()
              .name("command-input")
              .start(() -> writeInput(process, source)));
      if (!copyUntilExit(process, output)) {
        throw failure("timed out after " + Durations.format(timeout.toNanos()), true);
      }
      if (process.exitValue() != 0) {
        throw failure("exited with code " + process.exitValue(), false);
      }
    } finally {
      if (process.isAlive()) {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
      }
    }
  }

  private static void writeInput(Process process, Input input) {
    try (OutputStream in = process.getOutputStream()) {
      input.writeTo(in);
    } catch (IOException _) {
      // It has exited without reading; its exit code tells whether that is a failure.
    }
  }

  /// Returns `false` on timeout. Polls, because a blocking read would also wait for any daemon that
  /// has inherited the pipe.
  private boolean copyUntilExit(Process process, OutputStream output) throws IOException {
    long start = System.nanoTime();
    Duration nextReport = PROGRESS_INTERVAL;
    int remaining = MAX_OUTPUT_BYTES;
    boolean isInterrupted = false;
    try {
      while (true) {
        boolean hasExited = !process.isAlive();
        byte[] bytes = readAvailable(process.getInputStream());
        byte[] errors = readAvailable(process.getErrorStream());
        for (byte[] part : areStreamsMerged ? List.of(bytes, errors) : List.of(bytes)) {
          int kept = Math.min(part.length, remaining);
          output.write(part, 0, kept);
          remaining -= kept;
        }
        if (areStreamsMerged) {
          keepTail(bytes);
        }
        keepTail(errors);
        Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
        if (hasExited || elapsed.compareTo(timeout) >= 0) {
          return hasExited;
        }
        if (elapsed.compareTo(nextReport) >= 0) {
          String text = lastOutput();
          progress.accept(nextReport, text.substring(text.lastIndexOf('\n') + 1));
          nextReport = nextReport.plus(PROGRESS_INTERVAL);
        }
        try {
          process.waitFor(bytes.length > 0 ? Duration.ofNanos(1) : POLL_INTERVAL);
        } catch (InterruptedException _) {
          isInterrupted = true;
          if (isInterruptible) {
            throw new InterruptedIOException(name + " was interrupted");
          }
        }
      }
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static byte[] readAvailable(InputStream stream) throws IOException {
    return stream.readNBytes(stream.available());
  }

  private void keepTail(byte[] bytes) {
    tail.append(new String(bytes, StandardCharsets.UTF_8));
    tail.delete(0, Math.max(0, tail.length() - TAIL_CHARS));
  }

  /// Returns the end of what the program has written to its standard error, or to both streams if
  /// they are merged.
  public String lastOutput() {
    return tail.toString().strip();
  }

  private FailedException failure(String reason, boolean isTimeout) {
    return new FailedException(name, reason, lastOutput(), isTimeout);
  }

  /// Returns the last line that a failed program has printed, or else the message of `failure`.
  public static String cause(IOException failure) {
    return failure instanceof FailedException failed && !failed.lastOutput.isEmpty()
        ? failed.lastOutput.lines().toList().getLast()
        : String.valueOf(failure.getMessage());
  }

  /// Thrown if a program exits with an error or times out.
  public static final class FailedException extends IOException {
    private static final long serialVersionUID = 1;

    private final String reason;
    private final String lastOutput;
    private final boolean isTimeout;

    private FailedException(String command, String reason, String lastOutput, boolean isTimeout) {
      super(
          command
              + " "
              + reason
              + (lastOutput.isEmpty() ? "" : ": " + lastOutput.replaceAll("\\s*\\R\\s*", "; ")));
      this.reason = reason;
      this.lastOutput = lastOutput;
      this.isTimeout = isTimeout;
    }

    /// Returns a phrase such as `exited with code 1`.
    public String reason() {
      return reason;
    }

    /// See [ExternalCommand#lastOutput].
    public String lastOutput() {
      return lastOutput;
    }

    public boolean isTimeout() {
      return isTimeout;
    }
  }
}
