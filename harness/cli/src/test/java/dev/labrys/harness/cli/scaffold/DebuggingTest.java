package dev.labrys.harness.cli.scaffold;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.Labrys;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.store.RunStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Debugs a crash in the template of each driver, with the real debugger.
@Tag("night-languages")
@Timeout(600)
final class DebuggingTest {
  private static final String RUN =
      "run mine/mine.yaml --deploy simulation --workload register --faults none --time 2s --seed 1";
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Pattern ATTACH =
      Pattern.compile("(dlv attach|gdb -p|jdb -attach|nc 127.0.0.1) [\\d.:]+");

  private final SampleProject project;

  /// Code to insert before an existing line.
  record Insertion(String anchor, String code) {}

  /// @param start ends the process of n4
  /// @param request prints a line, and crashes
  /// @param dialog alternately what to type, and what to wait for
  record NodeStyle(
      String options, String file, Insertion start, Insertion request, List<String> dialog) {
    @Override
    public String toString() {
      return options;
    }
  }

  DebuggingTest(@TempDir Path root) {
    project = new SampleProject(root);
  }

  static Stream<NodeStyle> nativeDrivers() {
    Insertion go =
        new Insertion(
            "if !labrys.IsRead", "println(\"about to fail\"); if id > 0 { panic(\"planted\") };");
    List<String> delve =
        List.of(
            "break main.(*node).OnRequest\ncontinue\nprint command",
            "register/",
            "clearall\ncontinue\ncontinue",
            "");
    Insertion rust =
        new Insertion(
            "if !Store::is_read",
            "fn fail(command: &str) {\n"
                + "println!(\"about to fail\"); assert!(command.is_empty());\n"
                + "} fail(&command);");
    Insertion rustStart =
        new Insertion(
            "for command in",
            "if env.id == 4 { eprintln!(\"no license\"); std::process::exit(3); }");
    List<String> gdb =
        List.of("break main.rs:{line}\ncontinue\nprint command", "register/", "detach", "");
    String goStart = "if %s.ID == 4 { println(\"no license\"); os.Exit(3) };";
    return Stream.of(
        new NodeStyle(
            "-l go",
            "adapter.go",
            new Insertion("n := &node", goStart.formatted("env")),
            go,
            delve),
        new NodeStyle(
            "--style goroutines",
            "adapter.go",
            new Insertion("n := &node", goStart.formatted("p")),
            go,
            delve),
        new NodeStyle("-l rust", "src/main.rs", rustStart, rust, gdb),
        new NodeStyle("--style tokio", "src/main.rs", rustStart, rust, gdb),
        new NodeStyle(
            "-l c",
            "node.c",
            new Insertion(
                "node->id = id",
                "if (id == 4) { __builtin_puts(\"no license\"); __builtin_exit(3); }"),
            new Insertion("if (strncmp", "__builtin_puts(\"about to fail\"); __builtin_abort();"),
            List.of("break request\ncontinue", "register/", "detach", "")));
  }

  static Stream<NodeStyle> managedDrivers() {
    String start = "if (%s) { System.out.println(\"no license\"); System.exit(3); }";
    String print = "System.out.println(\"about to fail\"); ";
    Function<String, List<String>> jdb =
        method ->
            List.of(
                "",
                // jdb fails if it is resumed before it has printed the thread's prompt.
                "[1] ",
                "stop in %s\ncont".formatted(method),
                "Breakpoint hit",
                "print command",
                "register/",
                "exit",
                "");
    return Stream.of(
        new NodeStyle(
            "-l java",
            "RaftNode.java",
            new Insertion("peers = start", start.formatted("id == 4")),
            new Insertion("if (readsLocally", print + "command.charAt(-1);"),
            jdb.apply("RaftNode.onRequest")),
        new NodeStyle(
            "--style threads",
            "Server.java",
            new Insertion(
                "Server server =",
                start.formatted("System.getProperty(\"node.id\").equals(\"n4\")")),
            new Insertion("log.write(", print + "System.exit(1);"),
            jdb.apply("Server.write")),
        new NodeStyle(
            "-l python",
            "node.py",
            new Insertion(
                "self.peers =",
                "self.id != 4 or (print('no license'), __import__('sys').exit(3)); "),
            new Insertion(
                "if command[0] == \"get\" and", "print('about to fail'); 1 / 0\n        "),
            List.of(
                "break sys.modules['__main__'].Raft.on_request\ncontinue\np command",
                "register/",
                "continue",
                "")));
  }

  @ParameterizedTest
  @MethodSource({"nativeDrivers", "managedDrivers"})
  void showsOutputAndStopsBeforeTheCrash(NodeStyle driver) throws Exception {
    create(driver);

    CommandLineResult failedStart = labrys(RUN + " --nodes 5");
    assertThat(failedStart.exitCode()).isNotZero();
    assertThat(failedStart.out() + failedStart.err()).contains("no license");

    CommandLineResult crash = labrys(RUN + " --nodes 1 -o crash");
    assertThat(crash.exitCode()).as("%s", crash).isOne();
    assertThat(crash.out()).contains("about to fail");
    assertThat(
            debug(
                "crash/" + RunStore.list(project.root().resolve("crash")).getFirst().name(),
                dialog(driver)))
        .contains("stopped before a step of n1", "the same events as the saved run");
  }

  /// Fills in the number of the line that prints.
  private List<String> dialog(NodeStyle driver) throws IOException {
    long line =
        1
            + project
                .read("mine/" + driver.file())
                .lines()
                .takeWhile(text -> !text.contains("about to fail"))
                .count();
    return driver.dialog().stream().map(text -> text.replace("{line}", "" + line)).toList();
  }

  private void create(NodeStyle driver) throws IOException {
    assertThat(labrys("systems new mine --simulated " + driver.options()).exitCode()).isZero();
    String source = "mine/" + driver.file();
    for (Insertion insertion : List.of(driver.start(), driver.request())) {
      project.replace(source, insertion.anchor(), insertion.code() + insertion.anchor());
    }
    project.write(source, project.read(source).replace("import (", "import (\"os\""));
    // The crash must count as the library's.
    project.write(
        "mine/mine.yaml",
        project.read("mine/mine.yaml").replaceAll("(?m)^adapter-functions.*", ""));
  }

  /// Attaches with the command that the replay prints, and returns its standard error.
  private String debug(String run, List<String> dialog) throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    Terminal terminal = CommandLineResult.terminal(project.root(), "", output, output);
    FutureTask<Integer> replay =
        new FutureTask<>(() -> Labrys.run(terminal, "replay", "--trust", "--debug", run));
    Thread thread = Thread.ofPlatform().name("replay").start(replay);
    Process debugger = null;
    try {
      await(
          () -> output.toString(StandardCharsets.UTF_8),
          "Attach a debugger",
          () -> !replay.isDone());
      String command =
          ATTACH
              .matcher(output.toString(StandardCharsets.UTF_8))
              .results()
              .findFirst()
              .orElseThrow()
              .group();
      debugger = attach(command);
      for (int i = 0; i < dialog.size(); i += 2) {
        debugger.outputWriter().append(dialog.get(i)).append('\n').flush();
        await(() -> project.read("debugger"), dialog.get(i + 1), debugger::isAlive);
      }
      assertThat(replay.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).as("%s", output).isOne();
      return output.toString(StandardCharsets.UTF_8);
    } finally {
      if (debugger != null) {
        debugger.descendants().forEach(ProcessHandle::destroyForcibly);
        debugger.destroyForcibly();
      }
      terminal.interrupt();
      thread.interrupt();
      thread.join(TIMEOUT);
    }
  }

  private Process attach(String command) throws Exception {
    if (command.startsWith("jdb")) {
      // The agent starts to listen a moment after the message.
      String listener = ":%04X 00000000".formatted(Integer.parseInt(command.split(":", 2)[1]));
      await(() -> Files.readString(Path.of("/proc/net/tcp")), listener, () -> true);
    }
    String executable =
        command
            .replace("jdb", System.getProperty("java.home") + "/bin/jdb")
            .replace("dlv", "dlv --allow-non-terminal-interactive=true");
    return new ProcessBuilder(executable.split(" "))
        .redirectErrorStream(true)
        .redirectOutput(project.root().resolve("debugger").toFile())
        .start();
  }

  private static void await(Callable<String> output, String text, BooleanSupplier isRunning)
      throws Exception {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (isRunning.getAsBoolean()
        && !output.call().contains(text)
        && System.nanoTime() < deadline) {
      // Neither a file nor a buffer announces new output.
      Thread.sleep(100);
    }
    assertThat(output.call()).contains(text);
  }

  private CommandLineResult labrys(String arguments) {
    return CommandLineResult.in(project.root(), arguments.split(" "));
  }
}
