package dev.labrys.simulator.protocol;

import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.history.record.ResourceShortage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A process that cannot outlive this JVM, and its output.
final class ChildProcess {
  private static final int TAIL_BYTES = 2_000;
  private static final int MAX_UNREAD_BYTES = 1 << 20;
  private static final Duration BUSY_POLL = Duration.ofNanos(50_000);
  private static final Duration IDLE_POLL = Duration.ofMillis(10);
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);
  private static final List<String> SETSID = List.of("/usr/bin/setsid", "/bin/setsid");

  /// Matches the start of a fatal error of Go. Go follows its message with the stacks of all
  /// goroutines, which would fill the tail.
  private static final Pattern FATAL_ERROR =
      Pattern.compile("(?m)^(?:fatal error|panic): (?:.{0,300}\n){1,24}");

  /// The main thread in the dumps of Go, of Java, and of the SDKs for Python and Rust.
  private static final Pattern MAIN_STACK =
      Pattern.compile(
          "(?m)^(?:goroutine 1 |\"main\" |Stack \\(most recent).*\n((?:.{1,300}\n){1,24})");

  private static final String GO_ARGUMENTS_AND_PLACE =
      "\\([^()]*\\)\n\t\\S*/(\\S+:\\d+)(?: .*)?(?=\n)";
  private static final Duration STACK_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration STACK_POLL = Duration.ofMillis(200);

  private static final String ADDRESSES = "\\+0x.*|\\b\\w+=0x\\w+|0x[0-9a-f]{6,}";

  /// Runs its arguments, and kills their process group when standard input is closed. The kernel
  /// closes that pipe even if this JVM is killed. Each line sends them SIGQUIT, which they ignore
  /// unless they handle it.
  private static final String SUPERVISOR =
      """
      exec 3<&0
      trap '' QUIT
      send() { kill -s "$1" -- "-$$" || kill -s "$1" "$$"; }
      (while read -r _ <&3; do send QUIT; done; send KILL) >/dev/null 2>&1 &
      exec "$@" </dev/null 3<&-
      """;

  private final Process process;
  private final Thread outputReader;
  private final ByteArrayOutputStream unread = new ByteArrayOutputStream();
  private byte[] tail = new byte[0];

  ChildProcess(List<String> command, Map<String, String> environment) throws IOException {
    List<String> words = new ArrayList<>();
    SETSID.stream().filter(path -> Files.isExecutable(Path.of(path))).limit(1).forEach(words::add);
    words.addAll(List.of("/bin/sh", "-c", SUPERVISOR, "sh"));
    words.addAll(command);
    ProcessBuilder builder = ExternalCommand.builder(words).redirectErrorStream(true);
    builder.environment().putAll(environment);
    process = builder.start();
    outputReader = Thread.ofPlatform().daemon().name("simulator-output").start(this::readOutput);
  }

  /// Keeps the pipe from filling up. A blocking read could hold back the output of a finished step.
  private void readOutput() {
    while (process.isAlive()) {
      Await.sleep(drain() ? BUSY_POLL : IDLE_POLL);
    }
    drain();
  }

  /// Reads what is in the pipe, and returns whether there was anything.
  private synchronized boolean drain() {
    try {
      InputStream output = process.getInputStream();
      int count = output.available();
      if (count > 0) {
        keep(output.readNBytes(count));
      }
      return count > 0;
    } catch (IOException _) {
      // The process was killed.
      return false;
    }
  }

  private void keep(byte[] bytes) {
    unread.write(bytes, 0, Math.min(bytes.length, MAX_UNREAD_BYTES - unread.size()));
    int added = Math.min(bytes.length, TAIL_BYTES);
    int kept = Math.min(tail.length, TAIL_BYTES - added);
    tail = Arrays.copyOfRange(tail, tail.length - kept, tail.length + added);
    System.arraycopy(bytes, bytes.length - added, tail, kept, added);
  }

  /// Returns the lines that the process has printed since the last call, up to a limit.
  synchronized List<String> takeLines() {
    if (!drain() && unread.size() == 0) {
      return List.of();
    }
    String text = unread.toString(StandardCharsets.UTF_8);
    unread.reset();
    return text.lines().toList();
  }

  synchronized void clearOutput() {
    takeLines();
    tail = new byte[0];
  }

  /// Returns the last output as the end of a message; empty if there is none.
  synchronized String describeOutput() {
    Matcher fatal = FATAL_ERROR.matcher(unread.toString(StandardCharsets.UTF_8));
    String text =
        fatal.find()
            ? fatal.group().replaceAll(ADDRESSES, "")
            : new String(tail, StandardCharsets.UTF_8).strip();
    return text.isEmpty() ? "" : "; its last output:\n" + text;
  }

  /// Returns the stack of its main thread as the end of a message; empty if it prints none on
  /// SIGQUIT. The process must be killed afterward.
  synchronized String describeStack() {
    drain();
    StringBuilder dump = new StringBuilder();
    try {
      process.getOutputStream().write('\n');
      process.getOutputStream().flush();
      InputStream output = process.getInputStream();
      for (long polls = STACK_TIMEOUT.dividedBy(STACK_POLL); polls > 0; polls--) {
        Await.sleep(STACK_POLL);
        int count = output.available();
        dump.append(new String(output.readNBytes(count), StandardCharsets.UTF_8));
        Matcher stack = MAIN_STACK.matcher(dump);
        if (count == 0 && stack.find()) {
          return "\nthe stack of its main thread:\n"
              + stack
                  .group(1)
                  .replaceAll(GO_ARGUMENTS_AND_PLACE, "($1)")
                  .replaceAll("(?m)^\\h*", "  ")
                  .stripTrailing();
        }
      }
    } catch (IOException _) {
      // The process has exited.
    }
    return "";
  }

  /// Returns whether the last output of the process reports a lack of resources, which may precede
  /// a fatal error.
  synchronized boolean reportsShortage() {
    return ResourceShortage.ANY.isReportedIn(
        unread.toString(StandardCharsets.UTF_8) + new String(tail, StandardCharsets.UTF_8));
  }

  void onExit(Runnable action) {
    CompletableFuture<Void> _ = process.onExit().thenRun(action);
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /// Returns the processor time of the process and its descendants.
  Duration cpuTime() {
    return Stream.concat(Stream.of(process.toHandle()), process.descendants())
        .flatMap(each -> each.info().totalCpuDuration().stream())
        .reduce(Duration.ZERO, Duration::plus);
  }

  /// Waits briefly for the process to exit, and returns its exit code if it has.
  OptionalInt awaitExit() {
    try {
      return process.waitFor(EXIT_TIMEOUT)
          ? OptionalInt.of(process.exitValue())
          : OptionalInt.empty();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return OptionalInt.empty();
    }
  }

  /// Kills the process and its descendants, and reads their remaining output.
  void kill() {
    try {
      process.getOutputStream().close();
      if (!process.waitFor(EXIT_TIMEOUT) || !outputReader.join(EXIT_TIMEOUT)) {
        process.destroyForcibly();
      }
    } catch (IOException _) {
      process.destroyForcibly();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
