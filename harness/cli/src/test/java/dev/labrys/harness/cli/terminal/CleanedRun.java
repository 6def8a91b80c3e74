package dev.labrys.harness.cli.terminal;

import dev.labrys.harness.cli.AbandonedRun;
import dev.labrys.harness.cli.Labrys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs `labrys clean --all` during a run, isolated from other runs, which it would also stop.
public final class CleanedRun {

  private CleanedRun() {}

  /// Takes the working folder as its argument.
  public static void main(String... arguments) throws IOException {
    Path folder = Path.of(arguments[0]);
    Process living = AbandonedRun.start(folder.resolve("run"), "disks");
    try {
      int exitCode = Labrys.run(Terminal.ofProcess(), "clean", "--all", "--deploy", "processes");
      System.out.println("exit code %d, alive: %b".formatted(exitCode, living.isAlive()));
    } finally {
      living.destroyForcibly();
    }
  }

  /// Starts the program in a separate PID namespace.
  public static Process start(Path folder) throws IOException {
    List<String> alone =
        List.of("unshare", "--pid", "--fork", "--kill-child", "--mount-proc", "--");
    List<String> command = new ArrayList<>(alone);
    command.addAll(AbandonedRun.java(CleanedRun.class, folder.toString()));
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }
}
