package dev.labrys.simulator.protocol;

import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.host.TemporaryFolders;
import dev.labrys.history.record.ResourceShortage;
import dev.labrys.history.record.UnexpectedExit;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.history.record.node.RunawayLimit;
import dev.labrys.sdk.internal.Breakpoint;
import dev.labrys.sdk.internal.InputCodec;
import dev.labrys.sdk.internal.LineReader;
import dev.labrys.sdk.internal.LineWriter;
import dev.labrys.sdk.internal.NodeHost;
import dev.labrys.sdk.internal.OutputCodec;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.api.Debuggee;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import java.util.zip.Checksum;

/// The connection to a child process that hosts nodes. One thread uses it at a time.
final class Child {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration NO_TIMEOUT = ChronoUnit.FOREVER.getDuration();
  private static final int MAX_LINE_BYTES = 1 << 24;
  private static final int MAX_BYTES_PER_STEP = 1 << 26;

  /// The exit codes after SIGHUP, SIGINT and SIGTERM, which come from outside the program.
  private static final Set<Integer> TERMINATED = Set.of(129, 130, 143);

  private static final Map<Integer, String> SIGNALS =
      Map.of(132, " (SIGILL)", 134, " (SIGABRT)", 136, " (SIGFPE)", 139, " (SIGSEGV)");

  private final ChildProcess process;
  private final Duration stepTimeout;
  private final StepWatchdog watchdog;
  private final LineReader in;
  private final LineWriter out;
  private final Checksum checksum = new CRC32();
  private Set<Feature> features = Set.of();
  private boolean isClosed;
  private boolean isDebugged;

  /// How a step has ended. After any ending but [Done], the child is closed.
  sealed interface Ending {}

  /// The step is complete.
  ///
  /// @param checksum identifies its outputs, except for what it printed
  record Done(long checksum) implements Ending {}

  /// The node has ended the process.
  record Exited(int code, Output.Crash crash) implements Ending {
    boolean isBySignal() {
      return SIGNALS.containsKey(code);
    }
  }

  /// The step ran out of time or of a resource, for which this run may not be to blame.
  ///
  /// @param dependsOnHost whether other processes can cause this, and not only earlier runs
  record Exhausted(RunawayLimit limit, boolean dependsOnHost, String evidence) implements Ending {}

  private Child(ChildProcess process, Pipes pipes, Duration stepTimeout) {
    this.process = process;
    this.stepTimeout = stepTimeout;
    this.watchdog = new StepWatchdog(pipes, process::cpuTime);
    this.in = new LineReader(pipes.outputs, MAX_LINE_BYTES);
    this.out = new LineWriter(pipes.inputs);
  }

  /// Starts a child, and waits for its first line.
  static Child start(List<String> command, Map<String, String> environment, Duration stepTimeout)
      throws IOException {
    Path folder = new TemporaryFolders().create("pipes");
    try {
      Pipes pipes = new Pipes(folder);
      ChildProcess process = pipes.start(command, environment);
      try {
        Child child = new Child(process, pipes, stepTimeout);
        child.readHello();
        // What it prints while it starts belongs to no node.
        process.takeLines();
        pipes.releaseChildEnds();
        return child;
      } catch (IOException e) {
        process.kill();
        throw new IOException(
            "'%.200s' %s%s"
                .formatted(String.join(" ", command), e.getMessage(), process.describeOutput()),
            e);
      }
    } finally {
      FileTrees.delete(folder);
    }
  }

  private void readHello() throws IOException {
    watchdog.beginOperation(START_TIMEOUT);
    try {
      nextLine();
      features = OutputCodec.readHello(in);
    } catch (IllegalArgumentException e) {
      close();
      throw new IOException("sent %s: %s".formatted(in.quote(), e.getMessage()), e);
    } catch (IOException e) {
      close();
      if (e instanceof ClosedByInterruptException) {
        throw new IOException("was interrupted while it started", e);
      }
      throw new IOException(
          "%s before it wrote and flushed the line 'labrys 1' to the pipe in %s"
              .formatted(
                  e instanceof EOFException ? "exited" : "timed out", NodeHost.OUTPUT_VARIABLE),
          e);
    }
    watchdog.endOperation();
  }

  Set<Feature> features() {
    return features;
  }

  boolean isClosed() {
    return isClosed;
  }

  /// Returns whether the child can host another run, once its nodes are stopped.
  boolean isReusable() {
    return !isClosed && process.isAlive();
  }

  /// Discards the output of earlier runs, which must not appear in the report of the next.
  void clearOutput() {
    process.clearOutput();
  }

  /// Returns what the child has written to standard output and standard error since the last call.
  List<Output.Print> takePrinted() {
    List<String> lines = process.takeLines();
    return lines.isEmpty() ? List.of() : lines.stream().map(Output.Print::new).toList();
  }

  /// Announces the next input, and returns the process that will handle it. No later step times
  /// out.
  ///
  /// @throws AdapterException if the program does not support this
  Debuggee debug(int node, long nowNanos, Input input) {
    InputCodec.write(input, out.word(Breakpoint.KEYWORD).number(node).number(nowNanos)).endLine();
    isDebugged = true;
    watchdog.beginOperation(stepTimeout);
    try {
      out.flush();
      nextLine();
      return new Debuggee(
          Debuggee.Debugger.valueOf(in.word().toUpperCase(Locale.ROOT)), in.number());
    } catch (IOException | IllegalArgumentException _) {
      throw fail("did not name a debugger, perhaps because its SDK is too old,");
    } finally {
      watchdog.endOperation();
    }
  }

  /// Passes an input to a node.
  ///
  /// @param maxOutputs the number of outputs from which the step counts as an endless loop
  /// @throws AdapterException if the program violates the protocol
  Ending step(int node, long nowNanos, Input input, long maxOutputs, Consumer<Output> outputs) {
    return step(node, nowNanos, input, maxOutputs, outputs, stepTimeout);
  }

  /// Passes an input to a node, with another timeout than the usual one.
  Ending step(
      int node,
      long nowNanos,
      Input input,
      long maxOutputs,
      Consumer<Output> outputs,
      Duration timeout) {
    InputCodec.write(input, out.number(node).number(nowNanos)).endLine();
    watchdog.beginOperation(isDebugged ? NO_TIMEOUT : timeout);
    try {
      out.flush();
      return readOutputs(node, maxOutputs, outputs);
    } catch (IllegalArgumentException e) {
      throw fail("sent the invalid line %s (%s)".formatted(in.quote(), e.getMessage()));
    } catch (IOException _) {
      return diagnoseDisconnect(node);
    } finally {
      watchdog.endOperation();
    }
  }

  private Ending readOutputs(int node, long maxOutputs, Consumer<Output> outputs)
      throws IOException {
    checksum.reset();
    long bytes = 0;
    for (long count = 0; count <= maxOutputs; count++) {
      nextLine();
      String keyword = in.word();
      if (keyword.equals(OutputCodec.DONE)) {
        in.requireEnd();
        if (in.hasBufferedBytes()) {
          throw fail("sent more output after 'done'");
        }
        return new Done(checksum.getValue());
      }
      Output output = OutputCodec.read(keyword, in);
      in.requireEnd();
      if (output instanceof Output.Abort(String reason)) {
        close();
        throw new AdapterException(reason.replace("\t", "\n"));
      } else if (output instanceof Output.Crash(String reason)
          && ResourceShortage.ANY.isReportedIn(reason)) {
        return shortage(node, reason);
      } else if (!(output instanceof Output.Print || output instanceof Output.Ran)) {
        in.addTo(checksum);
      }
      outputs.accept(output);
      bytes += in.length();
      if (bytes > MAX_BYTES_PER_STEP) {
        throw fail(
            "sent more than %d MiB, ending with %s,"
                .formatted(MAX_BYTES_PER_STEP >> 20, in.quote()));
      }
    }
    return exhausted(
        RunawayLimit.OUTPUTS,
        "n%d sent more than %,d lines in one step, ending with %s"
            .formatted(node, maxOutputs, in.quote()));
  }

  private void nextLine() throws IOException {
    if (!in.nextLine()) {
      throw new EOFException();
    }
  }

  /// Returns why the connection was closed.
  ///
  /// @throws AdapterException if the node can't have caused it
  private Ending diagnoseDisconnect(int node) {
    if (watchdog.isStarved()) {
      throw fail("sent no 'done', and got too little processor time to tell whether it hangs,");
    }
    if (watchdog.hasTimedOut()) {
      return exhausted(
          RunawayLimit.STEP_TIME,
          "n%d sent no 'done' within %d s".formatted(node, stepTimeout.toSeconds()));
    }
    if (Thread.currentThread().isInterrupted()) {
      throw fail("was interrupted");
    }
    int code = process.awaitExit().orElseThrow(() -> fail("closed its pipe"));
    if (TERMINATED.contains(code)) {
      throw fail("was killed by signal " + (code - 128));
    }
    if (code == UnexpectedExit.KILLED) {
      return exhausted(
          RunawayLimit.RESOURCES,
          "the program was killed by signal 9, as for lack of memory, in a step of n" + node);
    }
    close();
    String reason =
        "the program exited with code %d%s\t%s"
            .formatted(code, SIGNALS.getOrDefault(code, ""), describeStep());
    return process.reportsShortage()
        ? shortage(node, reason)
        : new Exited(code, new Output.Crash(reason));
  }

  private Exhausted shortage(int node, String reason) {
    close();
    return new Exhausted(
        RunawayLimit.RESOURCES,
        !ResourceShortage.PROCESS.isReportedIn(reason),
        "a step of n%d ran out of a resource: %s".formatted(node, reason.replace("\t", "\n")));
  }

  private Exhausted exhausted(RunawayLimit limit, String problem) {
    String stack = limit == RunawayLimit.STEP_TIME ? process.describeStack() : "";
    close();
    return new Exhausted(limit, true, problem + "\n" + describeStep() + stack);
  }

  /// Closes the child, and returns the exception for a problem in its last step.
  AdapterException fail(String problem) {
    close();
    return new AdapterException("the program %s %s".formatted(problem, describeStep()));
  }

  private String describeStep() {
    return "while handling the input " + out.quote() + process.describeOutput();
  }

  /// Closes the pipes, and gives the child time to exit before it is killed.
  void disconnect() {
    watchdog.close();
    process.awaitExit();
    process.kill();
  }

  /// Kills the child.
  void close() {
    isClosed = true;
    process.kill();
    watchdog.close();
  }
}
