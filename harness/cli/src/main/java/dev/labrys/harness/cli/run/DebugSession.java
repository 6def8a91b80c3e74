package dev.labrys.harness.cli.run;

import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.systemfile.artifacts.BuildMode;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.internal.Breakpoint;
import dev.labrys.sdk.node.Input;
import dev.labrys.simulator.Simulation;
import dev.labrys.simulator.api.Debuggee;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Stops a simulation before one step, and says how to attach a debugger.
final class DebugSession implements Observer {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /// A debugger needs some time to stop the process, and an IDE to set its breakpoints.
  private static final int SETTLING_POLLS = 20;

  private static final Path PTRACE_SCOPE = Path.of("/proc/sys/kernel/yama/ptrace_scope");

  private final Terminal terminal;
  private final Stop stop;
  private final int port;
  private @Nullable Simulation simulation;
  private long inputs;
  private boolean isArmed;
  private boolean hasStopped;
  private volatile boolean isCanceled;

  /// The first input that reaches all of these bounds.
  ///
  /// @param node 0 for any
  /// @param input its position among the inputs of all nodes
  /// @param description what the node did at exactly this input of the saved run
  record Stop(int node, long nanos, long input, String description) {}

  DebugSession(Terminal terminal, Stop stop, int port) {
    this.terminal = terminal;
    this.stop = stop;
    this.port = port;
  }

  BuildMode mode() {
    return new BuildMode.Debug(port);
  }

  void attachTo(Simulation target, List<Path> patchedCopies) {
    patchedCopies.forEach(copy ->
        terminal.warn(
            "labrys: the fixes shift line numbers; set breakpoints on functions, or in the patched copy %s%n"
                .formatted(copy)));
    simulation = target;
    target.observe(this);
  }

  boolean hasStopped() {
    return hasStopped;
  }

  /// Ends the wait for a debugger. Any thread may call this method.
  void cancel() {
    isCanceled = true;
  }

  @Override
  public void input(long nanos, int node, Input input) {
    if (++inputs >= stop.input()
        && !isArmed
        && nanos >= stop.nanos()
        && (stop.node() == 0 || stop.node() == node)) {
      isArmed = true;
      Objects.requireNonNull(simulation).breakAtNextStep(node, debuggee -> pause(node, debuggee));
    }
  }

  private void pause(int node, Debuggee debuggee) {
    String agent = Breakpoint.agent(port);
    if (debuggee.pid() == ProcessHandle.current().pid()
        && !ManagementFactory.getRuntimeMXBean().getInputArguments().contains(agent)) {
      throw CommandFailure.usage(
          "these nodes run in Labrys's own JVM; set JAVA_TOOL_OPTIONS=" + agent);
    }
    hasStopped = true;
    long nanos = Objects.requireNonNull(simulation).nowNanos();
    boolean isOnCourse =
        stop.description().isEmpty() || (inputs == stop.input() && nanos == stop.nanos());
    terminal.warn(
        """
        labrys: stopped before a step of n%d at %s
        %s
        Attach a debugger, set breakpoints, and continue. That step runs first, and nothing times out.

        %s
        """
            .formatted(
                node,
                Seconds.format(nanos, 6),
                isOnCourse
                    ? stop.description()
                    : "The replay has diverged, so this is not the step of the story.\n",
                instructions(debuggee).indent(2)));
    switch (debuggee.debugger()) {
      case DELVE, GDB -> awaitTracer(debuggee.pid());
      // The process waits by itself.
      case JDWP, PDB -> {}
    }
  }

  private String instructions(Debuggee debuggee) {
    return switch (debuggee.debugger()) {
      case DELVE ->
          """
          dlv attach %1$d
          VS Code: {"name": "Labrys", "type": "go", "request": "attach", "mode": "local", "processId": %1$d}
          GoLand:  Run > Attach to Process > %1$d
          """
              .formatted(debuggee.pid());
      case GDB ->
          """
          gdb -p %1$d    (for Rust, use rust-gdb)
          VS Code with CodeLLDB: {"name": "Labrys", "type": "lldb", "request": "attach", "pid": %1$d}
          CLion or RustRover:    Run > Attach to Process > %1$d
          """
              .formatted(debuggee.pid());
      case JDWP ->
          """
          jdb -attach 127.0.0.1:%1$d
          VS Code:  {"name": "Labrys", "type": "java", "request": "attach", "hostName": "127.0.0.1", "port": %1$d}
          IntelliJ: Run > Edit Configurations > Remote JVM Debug, with the port %1$d
          """
              .formatted(port);
      case PDB -> "nc 127.0.0.1 %d    (this opens pdb)".formatted(port);
    };
  }

  /// Waits until a debugger has attached. The input then stays in its pipe until the process
  /// continues.
  private void awaitTracer(long pid) {
    Path status = Path.of("/proc/" + pid + "/status");
    try {
      if (!Files.exists(status)) {
        terminal.warn("Press Enter when the debugger has attached.\n");
        int _ = terminal.in().read();
        return;
      }
      if (Files.exists(PTRACE_SCOPE) && !Files.readString(PTRACE_SCOPE).strip().equals("0")) {
        terminal.warn(
            "If attaching is not permitted, run: sudo sysctl kernel.yama.ptrace_scope=0\n");
      }
      for (int polls = 0; polls < SETTLING_POLLS && !isCanceled; ) {
        // The kernel sends no notification when a debugger attaches.
        Thread.sleep(POLL_INTERVAL);
        polls += polls > 0 || !Files.readAllLines(status).contains("TracerPid:\t0") ? 1 : 0;
      }
    } catch (IOException _) {
      // The process is gone, which its step will report.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
