package dev.labrys.cluster.running;

import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.RunTag;
import dev.labrys.cluster.host.ShellWords;
import dev.labrys.cluster.watch.LogTail;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// Runs commands locally or on a node.
///
/// @param words the command prefix, such as `ssh n1`, to which a script is appended as one argument
record Shell(List<String> words) {

  /// Runs commands on this machine.
  static final Shell LOCAL = new Shell(List.of("sh", "-c"));

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  Shell {
    words = List.copyOf(words);
  }

  /// Returns the shell of a node, or of this machine if it has none.
  static Shell near(ClusterFile.Host host) {
    return host.shell().isEmpty() ? LOCAL : new Shell(host.shell());
  }

  /// Runs `command` and returns its output.
  ///
  /// @throws IOException if it fails or times out; the message includes its last line of output
  String run(String command) throws IOException {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    return onOwnThread(() -> {
      execute(command, output);
      return output.toString(StandardCharsets.UTF_8).strip();
    });
  }

  /// Returns the message of a failure without the command line, which may be a long script.
  static String reason(IOException failure) {
    return failure instanceof CommandException command && !command.lastLine.isEmpty()
        ? command.lastLine
        : String.valueOf(failure.getMessage());
  }

  /// Performs `work` on a separate thread, so that an interrupt does not leave a fault half done.
  private static <T> T onOwnThread(Callable<T> work) throws IOException {
    FutureTask<T> task = new FutureTask<>(work);
    Thread.ofPlatform().daemon().name("shell").start(task);
    try {
      return task.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /// Writes the output of `command` to `file`, up to a size limit.
  ///
  /// @throws IOException if it fails or times out; `file` then has the output until that point
  void save(String command, Path file) throws IOException {
    try (OutputStream target = Files.newOutputStream(file)) {
      execute(command, target);
    }
  }

  private void execute(String command, OutputStream output) throws IOException {
    List<String> arguments = new ArrayList<>(words);
    arguments.add(command);
    ProcessBuilder builder = ExternalCommand.builder(arguments).redirectErrorStream(true);
    // The user's servers and the undo timers must outlive the run.
    builder.environment().remove(RunTag.VARIABLE);
    // Prevent OpenSSH from prompting for a password on the terminal.
    builder.environment().put("SSH_ASKPASS_REQUIRE", "force");
    builder.environment().put("SSH_ASKPASS", "false");
    try {
      new ExternalCommand(builder).timeout(TIMEOUT).writeTo(output);
    } catch (ExternalCommand.FailedException e) {
      throw new CommandException(
          commandLine(command), e.reason(), LogTail.truncateLine(last(e.lastOutput())));
    }
  }

  /// Returns the last line, ignoring the one that `kubectl exec` adds.
  private static String last(String output) {
    String own = output.replaceFirst("\\ncommand terminated with exit code \\d+$", "");
    return own.substring(own.lastIndexOf('\n') + 1);
  }

  /// Returns the command line that a user would type to run `command` through this shell.
  String commandLine(String command) {
    return equals(LOCAL) ? command : String.join(" ", words) + " " + ShellWords.quote(command);
  }

  /// Thrown if a command exits with an error or times out.
  private static final class CommandException extends IOException {
    private static final long serialVersionUID = 1;
    private final String lastLine;

    CommandException(String commandLine, String reason, String lastLine) {
      super("%s %s%s".formatted(commandLine, reason, lastLine.isEmpty() ? "" : ": " + lastLine));
      this.lastLine = lastLine;
    }
  }
}
