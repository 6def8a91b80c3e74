package dev.labrys.simulator.protocol;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.sdk.internal.NodeHost;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The named pipes that carry the inputs and outputs of a child. A round trip costs little more
/// than half of that over a socket, which also wakes its writer for each read.
final class Pipes implements Closeable {
  final FileChannel inputs;
  final FileChannel outputs;
  private final Map<String, String> environment;
  private final List<FileChannel> opened = new ArrayList<>();

  /// Channels that stand in for the child's ends until it has opened them. Without these, opening
  /// our ends would block uninterruptibly.
  private final List<FileChannel> placeholders;

  /// Creates the pipes in `folder`, which may be deleted once the child has opened them.
  Pipes(Path folder) throws IOException {
    Path input = folder.resolve("input").toAbsolutePath();
    Path output = folder.resolve("output").toAbsolutePath();
    ExternalCommand.run("mkfifo", "-m", "600", input.toString(), output.toString());
    environment =
        Map.of(
            NodeHost.INPUT_VARIABLE, input.toString(), NodeHost.OUTPUT_VARIABLE, output.toString());
    placeholders = List.of(open(input, READ, WRITE), open(output, READ, WRITE));
    inputs = open(input, WRITE);
    outputs = open(output, READ);
  }

  private FileChannel open(Path pipe, OpenOption... options) throws IOException {
    try {
      opened.add(FileChannel.open(pipe, options));
      return opened.getLast();
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /// Starts the child, and closes the pipes if that fails.
  ChildProcess start(List<String> command, Map<String, String> variables) throws IOException {
    Map<String, String> all = new HashMap<>(variables);
    all.putAll(environment);
    try {
      ChildProcess process = new ChildProcess(command, all);
      process.onExit(this::releaseChildEnds);
      return process;
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  /// Closes the placeholders. This must be called when the child has opened its ends, so that we
  /// notice if it closes them.
  void releaseChildEnds() {
    closeAll(placeholders);
  }

  @Override
  public void close() {
    closeAll(opened);
  }

  private static void closeAll(List<FileChannel> channels) {
    try {
      for (FileChannel channel : channels) {
        channel.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
