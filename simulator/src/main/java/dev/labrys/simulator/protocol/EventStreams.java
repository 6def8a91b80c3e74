package dev.labrys.simulator.protocol;

import dev.labrys.history.record.node.AdapterException;
import dev.labrys.history.record.node.Envelope;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.internal.LineReader;
import dev.labrys.sdk.internal.OutputCodec;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Follows the files to which real nodes append their events, and merges them for [Observer]s.
///
/// Each start of a node begins with the protocol's first line, and each step ends with `done`. A
/// step without it is discarded, because a crash may have cut it short. The order within each file
/// is kept. A message is usually passed on after it was sent, but nothing may rely on that.
public final class EventStreams implements Closeable {
  private static final int MAX_LINE_BYTES = 1 << 16;
  private static final int MAX_LINES_PER_POLL = 50_000;
  private static final int MAX_LINES_PER_STEP = 1_000_000;
  private static final int MAX_IN_FLIGHT = 10_000;
  private static final byte[] NO_DATA = {};

  private final List<Source> sources;
  private final ObserverFactory factory;

  /// The number of the latest message with each description, the oldest first.
  private final SequencedMap<Sent, Long> inFlight = new LinkedHashMap<>();

  private List<Observer> observers = List.of();
  private long sends;

  /// Creates the observers, once the first node has declared its features.
  @FunctionalInterface
  public interface ObserverFactory {
    List<Observer> create(Set<Feature> features) throws IOException;
  }

  /// One line of a step: an output, or else a message that was received from `output.to()`.
  private record Line(Output output, boolean isReceipt) {}

  private record Sent(int from, int to, Summary summary) {}

  private record Burst(boolean isStart, List<Line> lines, long readNanos) {}

  /// The file of one node.
  private static final class Source {
    private final int node;
    private final Path file;
    private final Deque<Burst> steps = new ArrayDeque<>();
    private List<Line> lines = new ArrayList<>();
    private @Nullable FileChannel channel;
    private @Nullable LineReader reader;
    private String error = "";
    private boolean isStarting;
    private boolean hasStarted;

    private Source(int node, Path file) {
      this.node = node;
      this.file = file;
    }
  }

  /// @param files the file of each node, in order; they need not exist yet
  public EventStreams(List<Path> files, ObserverFactory factory) {
    this.sources =
        IntStream.range(0, files.size()).mapToObj(i -> new Source(i + 1, files.get(i))).toList();
    this.factory = factory;
  }

  /// Passes on the steps that have been appended since the last call.
  ///
  /// @throws AdapterException if a complete step has a malformed line
  public void poll(long nanos) throws IOException {
    try {
      for (Source source : sources) {
        read(source, nanos);
      }
    } finally {
      // The steps before a malformed one may prove a violation.
      passSteps(nanos);
    }
  }

  private void passSteps(long nanos) {

    for (boolean hasProgress = true; hasProgress; ) {
      hasProgress = false;
      for (Source source : sources) {
        Burst step = source.steps.peek();
        // The sender has until the next poll to report a message.
        if (step != null
            && (step.readNanos() < nanos
                || step.lines().stream()
                    .allMatch(line -> !line.isReceipt() || sent(source, line).isPresent()))) {
          pass(source, source.steps.remove(), nanos);
          hasProgress = true;
        }
      }
    }
  }

  /// Returns the nodes from which no step has been passed on.
  public List<Integer> silentNodes() {
    return sources.stream()
        .filter(source -> !source.hasStarted)
        .map(source -> source.node)
        .toList();
  }

  private void read(Source source, long nanos) throws IOException {
    if (source.reader == null && Files.isRegularFile(source.file, LinkOption.NOFOLLOW_LINKS)) {
      source.channel = FileChannel.open(source.file, LinkOption.NOFOLLOW_LINKS);
      source.reader = new LineReader(source.channel, MAX_LINE_BYTES);
    }
    LineReader line = source.reader;
    try {
      for (int count = 0; line != null && count < MAX_LINES_PER_POLL && line.nextLine(); count++) {
        if (line.hasWord()) {
          parse(source, line, nanos);
        }
      }
    } catch (IllegalArgumentException e) {
      throw new AdapterException(
          "the events of n%d are malformed: %s".formatted(source.node, e.getMessage()));
    }
  }

  private void parse(Source source, LineReader line, long nanos) throws IOException {
    boolean isDone = false;
    try {
      String keyword = line.word();
      switch (keyword) {
        case OutputCodec.HELLO -> {
          Set<Feature> features = EnumSet.of(Feature.UNORDERED);
          features.addAll(OutputCodec.readFeatures(line));
          observers = observers.isEmpty() ? factory.create(features) : observers;
          source.lines = new ArrayList<>();
          source.error = "";
          source.isStarting = true;
        }
        case OutputCodec.DONE -> isDone = true;
        case "receive" ->
            source.lines.add(new Line(requireSupported(OutputCodec.read("send", line)), true));
        default ->
            source.lines.add(new Line(requireSupported(OutputCodec.read(keyword, line)), false));
      }
    } catch (IllegalArgumentException e) {
      source.error = "%s in %s".formatted(e.getMessage(), line.quote());
    }
    if (source.lines.size() > MAX_LINES_PER_STEP) {
      throw new IllegalArgumentException("a step must end with 'done'");
    }
    if (isDone) {
      if (!source.error.isEmpty()
          || !(source.hasStarted || source.isStarting || !source.steps.isEmpty())) {
        throw new IllegalArgumentException(
            source.error.isEmpty() ? "the first line must be 'labrys 1'" : source.error);
      }
      source.steps.add(new Burst(source.isStarting, source.lines, nanos));
      source.lines = new ArrayList<>();
      source.isStarting = false;
    }
  }

  private Output requireSupported(Output output) {
    return switch (output) {
      case Output.Send send when send.to() < 1 || send.to() > sources.size() ->
          throw new IllegalArgumentException("unknown node");
      case Event _, Output.Send _, Output.Source _, Output.Fields _ -> output;
      default -> throw new IllegalArgumentException("not an event");
    };
  }

  /// Returns the number of the latest reported message that a receipt can refer to.
  private Optional<Long> sent(Source receiver, Line receipt) {
    return receipt.output() instanceof Output.Send(int from, _, Summary summary)
        ? Optional.ofNullable(inFlight.get(new Sent(from, receiver.node, summary)))
        : Optional.empty();
  }

  private void pass(Source source, Burst step, long nanos) {
    int node = source.node;
    if (step.isStart()) {
      if (source.hasStarted) {
        observers.forEach(observer -> observer.crashed(nanos, node));
      }
      source.hasStarted = true;
      observers.forEach(observer ->
          observer.input(
              nanos,
              node,
              new Input.Start(node, 0, List.of(), Map.of(), Collections.emptySortedMap())));
    } else if (step.lines().isEmpty() || !step.lines().getFirst().isReceipt()) {
      observers.forEach(observer -> observer.input(nanos, node, new Input.Timer(0)));
    }
    for (Line line : step.lines()) {
      if (line.isReceipt() && line.output() instanceof Output.Send(int from, _, Summary summary)) {
        long number = sent(source, line).orElse(0L);
        observers.forEach(observer ->
            observer.received(
                nanos, new Envelope(number, from, new Output.Send(node, NO_DATA, summary))));
        observers.forEach(
            observer -> observer.input(nanos, node, new Input.Message(from, NO_DATA)));
        continue;
      }
      observers.forEach(observer -> observer.output(nanos, node, line.output()));
      if (line.output() instanceof Output.Send send) {
        inFlight.putLast(new Sent(node, send.to(), send.summary()), ++sends);
      }
    }
    while (inFlight.size() > MAX_IN_FLIGHT) {
      inFlight.pollFirstEntry();
    }
    observers.forEach(observer -> observer.stepped(nanos, node));
  }

  @Override
  public void close() throws IOException {
    for (Source source : sources) {
      if (source.channel != null) {
        source.channel.close();
        Files.deleteIfExists(source.file);
      }
    }
  }
}
