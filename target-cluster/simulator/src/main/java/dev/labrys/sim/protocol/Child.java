package dev.labrys.sim.protocol;

import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.host.TemporaryFolders;
import dev.labrys.record.node.AdapterException;
import dev.labrys.sdk.internal.InputCodec;
import dev.labrys.sdk.internal.LineReader;
import dev.labrys.sdk.internal.LineWriter;
import dev.labrys.sdk.internal.NodeHost;
import dev.labrys.sdk.internal.OutputCodec;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sim.api.Nodes;
import java.io.EOFException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The connection to a child process that hosts nodes. One thread uses it at a time.
final class Child implements Nodes {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
  private static final int MAX_LINE_BYTES = 1 << 24;
  private static final int MAX_BYTES_PER_STEP = 1 << 26;
  private static final int MAX_OUTPUTS_PER_STEP = 100_000;

  /// The exit codes after SIGHUP, SIGINT, SIGKILL and SIGTERM. These come from outside the program,
  /// for example from the kernel when it runs out of memory.
  private static final Set<Integer> KILLED = Set.of(129, 130, 137, 143);

  private static final Map<Integer, String> SIGNALS =
      Map.of(132, " (SIGILL)", 134, " (SIGABRT)", 136, " (SIGFPE)", 139, " (SIGSEGV)");

  private final ChildProcess process;
  private final Duration stepTimeout;
  private final Watchdog watchdog;
  private final LineReader in;
  private final LineWriter out;
  private final BitSet running = new BitSet();
  private Set<Feature> features = Set.of();
  private Output.@Nullable Crash crash;
  private @Nullable AdapterException failure;

  private Child(ChildProcess process, SocketChannel channel, Duration stepTimeout) {
    this.process = process;
    this.stepTimeout = stepTimeout;
    // Outputs that precede an exit must still be read, so an exit does not close the channel.
    this.watchdog = new Watchdog(channel, () -> true);
    this.in = new LineReader(channel, MAX_LINE_BYTES);
    this.out = new LineWriter(channel);
  }

  /// Starts a child, and waits for its first line.
  static Child start(List<String> command, Map<String, String> environment, Duration stepTimeout)
      throws IOException {
    Path folder = new TemporaryFolders().create("socket");
    try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      Path socket = folder.resolve("s");
      server.bind(UnixDomainSocketAddress.of(socket));
      Map<String, String> variables = new HashMap<>(environment);
      variables.put(NodeHost.SOCKET_VARIABLE, socket.toString());
      ChildProcess process = new ChildProcess(command, variables);
      try {
        Child child = new Child(process, accept(server, process), stepTimeout);
        child.readHello();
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

  private static SocketChannel accept(ServerSocketChannel server, ChildProcess process)
      throws IOException {
    try (Watchdog watchdog = new Watchdog(server, process::isAlive)) {
      watchdog.beginOperation(START_TIMEOUT);
      return server.accept();
    } catch (ClosedChannelException e) {
      throw new IOException(
          "%s before it connected to the socket in %s"
              .formatted(process.isAlive() ? "timed out" : "exited", NodeHost.SOCKET_VARIABLE),
          e);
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
      throw new IOException("connected, but did not send and flush the line 'labrys 1'", e);
    }
    watchdog.endOperation();
  }

  Set<Feature> features() {
    return features;
  }

  /// Returns whether the child can host another run.
  boolean isReusable() {
    return crash == null && failure == null && running.isEmpty() && process.isAlive();
  }

  /// Discards the output of earlier runs, which must not appear in the report of the next.
  void clearOutput() {
    process.clearOutput();
  }

  @Override
  public void step(int node, long nowNanos, Input input, Consumer<Output> outputs) {
    if (failure != null) {
      throw failure;
    }
    if (crash != null) {
      outputs.accept(crash);
      return;
    }
    boolean isFirstStart =
        running.isEmpty() && input instanceof Input.Start start && start.files().isEmpty();
    running.set(node, !(input instanceof Input.Stop));
    InputCodec.write(input, out.number(node).number(nowNanos)).endLine();
    watchdog.beginOperation(stepTimeout);
    try {
      out.flush();
      readOutputs(outputs);
    } catch (IllegalArgumentException e) {
      throw fail("sent the invalid line %s (%s)".formatted(in.quote(), e.getMessage()));
    } catch (IOException _) {
      crash = diagnoseDisconnect(input, isFirstStart);
      outputs.accept(crash);
    } finally {
      watchdog.endOperation();
    }
  }

  private void readOutputs(Consumer<Output> outputs) throws IOException {
    long bytes = 0;
    for (int count = 0; count <= MAX_OUTPUTS_PER_STEP && bytes <= MAX_BYTES_PER_STEP; count++) {
      nextLine();
      String keyword = in.word();
      if (keyword.equals(OutputCodec.DONE)) {
        in.requireEnd();
        if (in.hasBufferedBytes()) {
          throw fail("sent more output after 'done'");
        }
        return;
      }
      Output output = OutputCodec.read(keyword, in);
      in.requireEnd();
      if (output instanceof Output.Abort(String reason)) {
        close();
        failure = new AdapterException(reason.replace("\t", "\n"));
        throw failure;
      }
      outputs.accept(output);
      bytes += in.length();
    }
    throw fail(
        "sent more than %d lines or %d MiB, ending with %s,"
            .formatted(MAX_OUTPUTS_PER_STEP, MAX_BYTES_PER_STEP >> 20, in.quote()));
  }

  private void nextLine() throws IOException {
    if (!in.nextLine()) {
      throw new EOFException();
    }
  }

  /// Returns the crash that closed the connection.
  ///
  /// @throws AdapterException if it was closed for another reason
  private Output.Crash diagnoseDisconnect(Input input, boolean isFirstStart) {
    if (watchdog.hasTimedOut()) {
      throw fail(
          "hung or did not flush: it sent no 'done' within %d s"
              .formatted(stepTimeout.toSeconds()));
    }
    if (Thread.currentThread().isInterrupted()) {
      throw fail("was interrupted");
    }
    int code = process.awaitExit().orElseThrow(() -> fail("closed its socket"));
    if (KILLED.contains(code)) {
      throw fail("was killed by signal " + (code - 128));
    }
    if (isFirstStart && !SIGNALS.containsKey(code)) {
      throw fail("refused to start, perhaps because of a setting: it exited with code " + code);
    }
    if (input instanceof Input.Stop) {
      // The outputs of a stop are ignored, so a crash would go unnoticed.
      throw fail("exited with code " + code);
    }
    close();
    return new Output.Crash(
        "the program exited with code %d%s\twhile handling the input %s%s"
            .formatted(
                code, SIGNALS.getOrDefault(code, ""), out.quote(), process.describeOutput()));
  }

  private AdapterException fail(String problem) {
    close();
    failure =
        new AdapterException(
            "the program %s while handling the input %s%s"
                .formatted(problem, out.quote(), process.describeOutput()));
    return failure;
  }

  /// Closes the socket, and gives the child time to exit before it is killed.
  void disconnect() {
    watchdog.close();
    process.awaitExit();
    process.kill();
  }

  /// Kills the child.
  @Override
  public void close() {
    process.kill();
    watchdog.close();
  }
}
