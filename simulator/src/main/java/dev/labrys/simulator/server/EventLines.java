package dev.labrys.simulator.server;

import dev.labrys.history.record.node.AdapterException;
import dev.labrys.sdk.internal.LineReader;
import dev.labrys.sdk.internal.OutputCodec;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Parses what one process appends to its event file. Its messages are skipped, because the
/// simulator knows them only as packets, unless it declares [Feature#VOTES].
public final class EventLines {
  private static final int MAX_LINE_BYTES = 1 << 16;

  private final Set<Feature> features = EnumSet.noneOf(Feature.class);
  private final List<Output> step = new ArrayList<>();
  private final Source source = new Source();
  private final LineReader reader = new LineReader(Channels.newChannel(source), MAX_LINE_BYTES);

  /// A stream that continues after its end, like a file that grows.
  private static final class Source extends FilterInputStream {
    Source() {
      super(InputStream.nullInputStream());
    }

    void continueWith(byte[] data) {
      in = new ByteArrayInputStream(data);
    }
  }

  public Set<Feature> features() {
    return features;
  }

  /// Passes on the events of each step that `data` completes.
  public void append(byte[] data, Consumer<Output> outputs) {
    source.continueWith(data);
    try {
      while (reader.nextLine()) {
        parse(reader.hasWord() ? reader.word() : "", outputs);
      }
    } catch (IOException | IllegalArgumentException e) {
      throw new AdapterException(
          "the event %s is malformed: %s".formatted(reader.quote(), e.getMessage()));
    }
  }

  private void parse(String keyword, Consumer<Output> outputs) {
    switch (keyword) {
      case "", "receive", "source", "fields" -> {}
      case "send" -> {
        if (features.contains(Feature.VOTES)
            && OutputCodec.read(keyword, reader) instanceof Output.Send send
            && send.summary().kind() != Summary.Kind.OTHER) {
          step.add(send);
        }
      }
      case OutputCodec.HELLO -> {
        features.addAll(OutputCodec.readFeatures(reader));
        features.removeAll(
            Set.of(
                Feature.MESSAGES,
                Feature.LEARNERS,
                Feature.CAMPAIGN,
                Feature.CHECKSUMS,
                Feature.MEMBERS,
                Feature.TRANSFER,
                Feature.SNAPSHOT));
      }
      case OutputCodec.DONE -> {
        step.forEach(outputs);
        step.clear();
      }
      default -> step.add(OutputCodec.readEvent(keyword, reader));
    }
  }
}
