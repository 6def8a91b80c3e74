package dev.labrys.harness.engine;

import dev.labrys.history.record.RunRecord;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.Trace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The first event in which a replay differs from the run that it repeats.
///
/// @param saved the event of the saved run; empty if that run has ended
/// @param replayed the event of the replay; empty if the replay has ended
public record Divergence(Optional<Trace.Line> saved, Optional<Trace.Line> replayed) {
  /// Compares the recorded events of two simulated runs; empty if they are the same.
  public static Optional<Divergence> between(RunRecord saved, RunRecord replay) throws IOException {
    int position = Arrays.mismatch(hashes(saved), hashes(replay));
    return position < 0
        ? Optional.empty()
        : Optional.of(new Divergence(line(saved, position), line(replay, position)));
  }

  public String describe() {
    long nanos =
        Stream.concat(saved.stream(), replayed.stream())
            .mapToLong(Trace.Line::nanos)
            .min()
            .orElseThrow();
    return String.format(
        Locale.ROOT,
        "the replay diverged from the saved run at %.3f s:\n  saved:  %s\n  replay: %s",
        nanos / 1e9,
        text(saved),
        text(replayed));
  }

  private static String text(Optional<Trace.Line> line) {
    return line.map(each -> each.toString().strip()).orElse("(the end of the run)");
  }

  private static int[] hashes(RunRecord record) throws IOException {
    IntStream.Builder hashes = IntStream.builder();
    read(record, line -> hashes.add(line.hashCode()));
    return hashes.build().toArray();
  }

  private static Optional<Trace.Line> line(RunRecord record, int position) throws IOException {
    AtomicInteger count = new AtomicInteger();
    List<Trace.Line> found = new ArrayList<>();
    read(
        record,
        line -> {
          if (count.getAndIncrement() == position) {
            found.add(line);
          }
        });
    return found.stream().findFirst();
  }

  /// Reads the events to compare. It omits the outputs with line numbers, which a print statement
  /// shifts. A crash still shows as a stop.
  private static void read(RunRecord record, Consumer<Trace.Line> lines) throws IOException {
    record.replay(
        Long.MAX_VALUE,
        _ ->
            new Trace(
                lines,
                output -> !(output instanceof Output.Source || output instanceof Output.Crash)));
  }
}
