package dev.labrys.harness.cli.terminal;

import dev.labrys.harness.engine.spec.ClusterSelection;
import dev.labrys.harness.report.TerminalLayout;
import dev.labrys.harness.systemfile.Systems;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Model.UsageMessageSpec;

/// The standard streams of a command, with the features of the terminal. Text is escaped here
/// ([TerminalEscaper]).
public final class Terminal {
  private static final int SHUTDOWN_TIMEOUT_SECONDS = 30;

  private static final String PREFIX = "labrys: ";
  private static final String CURSOR_UP = "\u001b[A";
  private static final String CLEAR_BELOW = "\r\u001b[J";

  private final Streams streams;
  private final Set<Feature> features;
  private final Path directory;
  private final Map<String, String> environment;
  private int statusLines;
  private final int width;
  private boolean isVerbose;
  private volatile Runnable interruptHandler = () -> {};

  /// Standard input, output and error.
  public record Streams(InputStream in, PrintStream out, PrintStream err) {}

  /// A feature of the terminal.
  enum Feature {
    /// Standard error is a terminal that can show progress.
    PROGRESS,
    /// Standard output is a terminal that supports color.
    COLOR
  }

  /// @param directory the working directory
  public Terminal(Streams streams, Set<Feature> features, Path directory) {
    this(streams, features, directory, System.getenv());
  }

  private Terminal(
      Streams streams, Set<Feature> features, Path directory, Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
    this.streams = streams;
    this.features = features;
    this.directory = directory;
    this.isVerbose = "1".equals(environment.get("LABRYS_VERBOSE"));
    String columns = environment.getOrDefault("COLUMNS", "");
    if (columns.matches("[1-9]\\d{1,3}")) {
      width = Integer.parseInt(columns);
    } else if (showsProgress()) {
      width = new UsageMessageSpec().autoWidth(true).width();
    } else {
      // A pipe gets whole lines, which programs can search.
      width = Integer.MAX_VALUE;
    }
  }

  /// Returns the terminal of this process. It uses UTF-8 in every locale, because the output is
  /// often read by programs.
  public static Terminal ofProcess() {
    Streams streams =
        new Streams(
            new FileInputStream(FileDescriptor.in),
            new PrintStream(
                new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), 1 << 16),
                false,
                StandardCharsets.UTF_8),
            new PrintStream(
                new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8));
    return new Terminal(streams, detectFeatures(), Path.of(""));
  }

  /// Returns the features of the terminal. The JDK only knows whether both input and output are
  /// terminals; the property `labrys.stderr` overrides this for standard error.
  // Since JDK 25 System.console() is null again without a terminal.
  @SuppressWarnings("SystemConsoleNull")
  private static Set<Feature> detectFeatures() {
    Set<Feature> features = EnumSet.noneOf(Feature.class);
    boolean isDumb = "dumb".equals(System.getenv("TERM"));
    Console console = System.console();
    boolean isTerminal = !isDumb && console != null && console.isTerminal();
    if (isTerminal && Optional.ofNullable(System.getenv("NO_COLOR")).orElse("").isEmpty()) {
      features.add(Feature.COLOR);
    }
    String override = System.getProperty("labrys.stderr");
    if (!isDumb && (override == null ? isTerminal : override.equals("terminal"))) {
      features.add(Feature.PROGRESS);
    }
    return features;
  }

  public InputStream in() {
    return streams.in();
  }

  /// Resolves `name` against the working directory.
  public Path path(String name) {
    try {
      return directory.resolve(name);
    } catch (InvalidPathException e) {
      throw CommandFailure.usage("%s: %s".formatted(name, ErrorDiagnosis.messageOf(e)));
    }
  }

  /// Resolves `name` against the working directory if it names a system file.
  public String system(String name) {
    return Systems.resolve(name, directory);
  }

  /// Returns whether the system `name` is the file of a running cluster.
  public boolean isClusterFile(String name) throws IOException {
    return ClusterSelection.isClusterFile(name, directory);
  }

  /// Returns the path for display: relative to the working directory if it is inside it.
  public Path displayPath(Path path) {
    Path workingDirectory = directory.toAbsolutePath().normalize();
    return path.startsWith(workingDirectory) ? workingDirectory.relativize(path) : path;
  }

  /// Resolves the output file `name`, whose parent folder must exist.
  public Path newFile(String name) {
    Path file = path(name);
    Path folder = file.toAbsolutePath().getParent();
    if (folder != null && !Files.isDirectory(folder)) {
      throw CommandFailure.usage("%s: no such directory: %s".formatted(name, folder));
    }
    return file;
  }

  /// Returns the folder `name`, which may not exist yet.
  public Path folder(String name) {
    Path folder = path(name);
    if (Files.exists(folder) && !Files.isDirectory(folder)) {
      throw CommandFailure.usage(name + " is a file; expected a directory");
    }
    return folder;
  }

  /// Returns whether standard output supports color.
  private boolean supportsColor() {
    return features.contains(Feature.COLOR);
  }

  public boolean showsProgress() {
    return features.contains(Feature.PROGRESS);
  }

  public TerminalLayout.Style style() {
    return new TerminalLayout.Style(width, supportsColor(), isVerbose);
  }

  public void setVerbose() {
    isVerbose = true;
  }

  /// Prints data, such as JSON or a script, to standard output. It is escaped, but not wrapped.
  public void print(String text) {
    printAsIs(TerminalEscaper.of(text));
  }

  public void print(TerminalLayout layout) {
    printAsIs(TerminalEscaper.withoutCommands(layout.toString()));
  }

  /// Prints whole lines of prose or of a table to standard output, wrapped to the terminal's width.
  public void say(String lines) {
    print(new TerminalLayout(style()).text(lines));
  }

  /// Prints text to standard output that is already escaped.
  public synchronized void printAsIs(String text) {
    showStatus(List.of());
    streams.out().print(text);
    streams.out().flush();
  }

  /// Prints whole lines to standard error, wrapped to the terminal's width.
  public synchronized void warn(String lines) {
    showStatus(List.of());
    TerminalLayout layout = new TerminalLayout(style());
    for (String line : lines.lines().toList()) {
      if (line.startsWith(PREFIX)) {
        layout.paragraph(TerminalLayout.Tone.NORMAL, PREFIX, line.substring(PREFIX.length()));
      } else {
        layout.text(line + "\n");
      }
    }
    streams.err().print(TerminalEscaper.withoutCommands(layout.toString()));
    streams.err().flush();
  }

  /// Replaces the lines of progress below the output, if this is a terminal. Any other output
  /// removes them first.
  public synchronized void showStatus(List<String> lines) {
    if (!showsProgress() || (statusLines == 0 && lines.isEmpty())) {
      return;
    }
    StringBuilder drawing = new StringBuilder(CURSOR_UP.repeat(statusLines)).append(CLEAR_BELOW);
    for (String text : lines) {
      String line = TerminalEscaper.line(text);
      drawing
          .append(line.length() < width ? line : line.substring(0, width - 2) + "…")
          .append('\n');
    }
    statusLines = lines.size();
    streams.err().print(drawing);
    streams.err().flush();
  }

  /// Passes what builds and libraries print on [System#err] to [#warn], so that it does not collide
  /// with the lines of progress.
  public void captureSystemErr() {
    ByteArrayOutputStream lines =
        new ByteArrayOutputStream() {
          @Override
          public synchronized void flush() {
            if (count > 0 && buf[count - 1] == '\n') {
              warn(toString(StandardCharsets.UTF_8));
              reset();
            }
          }
        };
    System.setErr(new PrintStream(lines, true, StandardCharsets.UTF_8));
  }

  /// Returns standard output, for binary data and for the help, which picocli may color.
  public PrintStream out() {
    return streams.out();
  }

  /// Returns standard error for usage errors.
  public PrintStream err() {
    return streams.err();
  }

  /// Returns a terminal with these environment variables instead of those of the process.
  public Terminal withEnvironment(Map<String, String> variables) {
    return new Terminal(streams, features, directory, variables);
  }

  public Map<String, String> environment() {
    return environment;
  }

  /// Prints the stack trace of an error if enabled. Otherwise, for an internal error, explains how
  /// to get one.
  public void trace(ErrorDiagnosis diagnosis, Throwable error) {
    if ("1".equals(environment.get("LABRYS_DEBUG"))) {
      StringWriter trace = new StringWriter();
      error.printStackTrace(new PrintWriter(trace));
      warn(trace.toString());
    } else if (diagnosis.exitCode() == ExitCode.INTERNAL) {
      warn("This is a bug in labrys. Set LABRYS_DEBUG=1 to see the stack trace.\n");
    }
  }

  /// Sets the interrupt handler.
  public void onInterrupt(Runnable handler) {
    interruptHandler = handler;
  }

  /// Sets an interrupt handler that asks the command to stop, then waits a limited time for it to
  /// finish.
  ///
  /// @param done counted down when the command has finished
  public void onInterrupt(Runnable handler, CountDownLatch done) {
    onInterrupt(() -> {
      handler.run();
      try {
        done.await(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    });
  }

  /// Like [#onInterrupt(Runnable, CountDownLatch)]; the command finishes by closing the result.
  public Closeable stopOnInterrupt(Runnable handler) {
    CountDownLatch done = new CountDownLatch(1);
    onInterrupt(handler, done);
    return done::countDown;
  }

  /// Runs the interrupt handler.
  public void interrupt() {
    interruptHandler.run();
  }

  public void flush() {
    streams.out().flush();
    streams.err().flush();
  }
}
