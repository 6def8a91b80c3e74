package dev.labrys.raft.node;

import dev.labrys.sdk.internal.LineWriter;
import dev.labrys.sdk.internal.OutputCodec;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// The file from which Raft's invariants are checked: a node's events and messages in the
/// protocol's text form.
final class EventLog {
  private static final Set<Feature> FEATURES =
      EnumSet.of(
          Feature.STATE,
          Feature.LOG,
          Feature.APPLY,
          Feature.DURABLE,
          Feature.MESSAGES,
          Feature.MEMBERS);

  private final LineWriter line;

  EventLog(Optional<Path> file) throws IOException {
    OutputStream out =
        file.isPresent()
            ? new FileOutputStream(file.get().toFile(), true)
            : OutputStream.nullOutputStream();
    line = new LineWriter(Channels.newChannel(out));
    // The empty line ends one that a crash has cut short.
    line.endLine();
    OutputCodec.writeHello(FEATURES, line).endLine();
  }

  void report(Event event) {
    // These can be checked only against the commits of all nodes, which needs a global order.
    if (!(event instanceof Event.Read || event instanceof Event.Config)) {
      OutputCodec.write(event, line).endLine();
    }
  }

  void sent(Output.Send message) {
    message("send", message.to(), message.summary());
  }

  void received(int from, Summary summary) {
    message("receive", from, summary);
  }

  private void message(String verb, int peer, Summary summary) {
    if (summary.kind() != Summary.Kind.OTHER) {
      OutputCodec.writeSummary(summary, line.word(verb).number(peer).word("-")).endLine();
    }
  }

  void endStep() {
    line.word(OutputCodec.DONE).endLine();
  }

  void flush() throws IOException {
    line.flush();
  }
}
