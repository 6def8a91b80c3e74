package dev.labrys.history.record;

import dev.labrys.history.record.node.Envelope;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.internal.InputCodec;
import dev.labrys.sdk.internal.LineReader;
import dev.labrys.sdk.internal.LineWriter;
import dev.labrys.sdk.internal.OutputCodec;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;

/// Saves what an [Observer] receives, as a part of the record of a run.
///
/// The file is compressed text. After the protocol's first line, each line is a time, a node and an
/// event in the protocol's syntax. Timers, printed lines and payloads are omitted.
final class EventFile implements Observer, Closeable {
  private static final int MAX_LINE_BYTES = 1 << 20;
  private static final int MAX_REQUEST_BYTES = 60;
  private static final int LINES_PER_WRITE = 1_000;
  private static final int BUFFER_BYTES = 1 << 16;
  private static final byte[] NO_DATA = {};

  private final OutputStream out;
  private final LineWriter line;

  /// Whether messages are packets and writes are blocks, which would explain nothing.
  private final boolean hasPackets;

  private long lines;

  /// Creates the file.
  EventFile(Path file, Set<Feature> features) throws IOException {
    this.out =
        new GZIPOutputStream(Files.newOutputStream(file), BUFFER_BYTES, true) {
          {
            def.setLevel(Deflater.BEST_SPEED);
          }
        };
    this.hasPackets = features.contains(Feature.PROCESS);
    this.line = new LineWriter(Channels.newChannel(out));
    end(OutputCodec.writeHello(features, line));
  }

  @Override
  public void input(long nanos, int node, Input input) {
    Input stripped =
        switch (input) {
          case Input.Start start ->
              new Input.Start(node, 0, start.members(), Map.of(), Collections.emptySortedMap());
          case Input.Synced synced when hasPackets -> new Input.Timer(0);
          case Input.Message message when hasPackets -> new Input.Timer(0);
          case Input.Message(int from, byte[] data) -> new Input.Message(from, NO_DATA);
          case Input.Request(long id, byte[] data) -> new Input.Request(id, ifText(data));
          default -> input;
        };
    end(InputCodec.write(stripped, begin(nanos, node, "in")));
  }

  @Override
  public void received(long nanos, Envelope envelope) {
    if (!hasPackets) {
      write(nanos, "receive", envelope);
    }
  }

  @Override
  public void output(long nanos, int node, Output output) {
    Output stripped =
        switch (output) {
          case Output.SetTimer timer -> null;
          case Output.CancelTimer timer -> null;
          case Output.Print print -> null;
          case Output.Probe probe -> null;
          case Output.InjectedError error -> null;
          case Output.Sync sync when hasPackets -> null;
          case Output.Estimate estimate when hasPackets -> null;
          case Output.Send send ->
              hasPackets && send.summary().kind() == Summary.Kind.OTHER ? null : strip(send);
          case Output.Write write -> hasPackets ? null : new Output.Append(write.file(), NO_DATA);
          case Output.Reply(long id, Output.Result result, int leader, byte[] data) ->
              new Output.Reply(id, result, leader, ifText(data));
          default -> output;
        };
    if (stripped != null) {
      end(OutputCodec.write(stripped, begin(nanos, node, "out")));
    }
  }

  @Override
  public void stepped(long nanos, int node) {
    end(begin(nanos, node, "done"));
  }

  @Override
  public void dropped(long nanos, Envelope envelope) {
    if (!hasPackets) {
      write(nanos, "drop", envelope);
    }
  }

  @Override
  public void crashed(long nanos, int node) {
    end(begin(nanos, node, "crash"));
  }

  @Override
  public void completed(long nanos, int node, long request) {
    end(begin(nanos, node, "complete").number(request));
  }

  private void write(long nanos, String type, Envelope envelope) {
    begin(nanos, envelope.from(), type).number(envelope.number());
    end(OutputCodec.write(strip(envelope.message()), line));
  }

  private static Output.Send strip(Output.Send message) {
    return new Output.Send(message.to(), NO_DATA, message.summary());
  }

  private static byte[] ifText(byte[] data) {
    boolean isText =
        data.length <= MAX_REQUEST_BYTES
            && IntStream.range(0, data.length).allMatch(i -> data[i] >= ' ' && data[i] <= '~');
    return isText ? data : NO_DATA;
  }

  private LineWriter begin(long nanos, int node, String type) {
    return line.number(nanos).number(node).word(type);
  }

  private void end(LineWriter written) {
    written.endLine();
    if (++lines % LINES_PER_WRITE == 0) {
      try {
        written.flush();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /// Returns the number of lines so far.
  long count() {
    return lines;
  }

  void flush() throws IOException {
    line.flush();
    out.flush();
  }

  @Override
  public void close() throws IOException {
    try (out) {
      line.flush();
    }
  }

  /// Passes the events in `file` to an observer.
  ///
  /// @param nodes the number of nodes
  /// @param count the file's final [#count]; empty if its writer was killed, so it may end anywhere
  /// @param untilNanos the time of the last event to pass
  /// @param observer creates the observer from the features of the system
  /// @return the observer; empty if the writer was killed before it wrote anything
  /// @throws DamagedRecordException if the file is malformed or incomplete
  static <T extends Observer> Optional<T> read(
      Path file, int nodes, OptionalLong count, long untilNanos, Function<Set<Feature>, T> observer)
      throws IOException {
    Optional<T> target = Optional.empty();
    long read = 0;
    try (InputStream bytes = Files.newInputStream(file);
        InputStream in = new GZIPInputStream(bytes)) {
      LineReader line = new LineReader(Channels.newChannel(in), MAX_LINE_BYTES);
      for (; line.nextLine(); read++) {
        if (target.isEmpty()) {
          target = Optional.of(observer.apply(OutputCodec.readHello(line)));
          continue;
        }
        long nanos = line.number();
        if (nanos > untilNanos) {
          return target;
        }
        dispatch(nanos, requireNode(line.integer(), nodes), line, nodes, target.get());
      }
    } catch (EOFException truncated) {
      // The count shows whether events are missing.
    } catch (ZipException | IllegalArgumentException e) {
      throw new DamagedRecordException(file + ":" + (read + 1), String.valueOf(e.getMessage()));
    }
    if (count.orElse(read) != read) {
      throw new DamagedRecordException(
          file, "it has %,d of %,d events".formatted(read, count.getAsLong()));
    }
    return target;
  }

  private static void dispatch(
      long nanos, int node, LineReader line, int nodes, Observer observer) {
    switch (line.word()) {
      case "in" -> observer.input(nanos, node, InputCodec.read(node, line));
      case "out" -> observer.output(nanos, node, readOutput(line, nodes));
      case "receive" -> observer.received(nanos, readEnvelope(node, line, nodes));
      case "drop" -> observer.dropped(nanos, readEnvelope(node, line, nodes));
      case "done" -> observer.stepped(nanos, node);
      case "crash" -> observer.crashed(nanos, node);

      case "complete" -> observer.completed(nanos, node, line.number());
      default -> throw new IllegalArgumentException("unknown event " + line.quote());
    }
  }

  private static Output readOutput(LineReader line, int nodes) {
    Output output = OutputCodec.read(line.word(), line);
    if (output instanceof Output.Send send) {
      requireNode(send.to(), nodes);
    }
    return output;
  }

  private static Envelope readEnvelope(int from, LineReader line, int nodes) {
    long number = line.number();
    if (readOutput(line, nodes) instanceof Output.Send send) {
      return new Envelope(number, from, send);
    }
    throw new IllegalArgumentException("expected a message: " + line.quote());
  }

  private static int requireNode(int node, int nodes) {
    if (node < 1 || node > nodes) {
      throw new IllegalArgumentException("unknown node " + node);
    }
    return node;
  }
}
