package dev.labrys.simulator;

import dev.labrys.history.record.node.Envelope;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Produces one line for everything that happens in a simulation. Two runs are identical if their
/// traces are, because payloads are shown with a hash.
///
/// @param isShown selects the outputs
public record Trace(Consumer<Trace.Line> lines, Predicate<Output> isShown) implements Observer {
  private static final int MAX_SHOWN_BYTES = 60;

  /// One event.
  ///
  /// @param node the node's number; 0 for an event of the whole cluster
  /// @param fields numbers, booleans, text and lists of numbers, in display order
  public record Line(long nanos, int node, String type, Map<String, Object> fields) {
    @Override
    public String toString() {
      StringBuilder text =
          new StringBuilder(
              String.format(
                  Locale.ROOT, "%11.6f %s %s", nanos / 1e9, node == 0 ? "--" : "n" + node, type));
      fields.forEach((name, value) -> text.append(' ').append(name).append('=').append(value));
      return text.toString().replaceAll("\\p{Cntrl}", " ");
    }
  }

  /// The type and fields of a line.
  private record Content(String type, Map<String, Object> fields) {
    Content(String type) {
      this(type, new LinkedHashMap<>());
    }

    Content with(String name, Object value) {
      fields.put(name, value instanceof byte[] data ? describe(data) : value);
      return this;
    }
  }

  public Trace(Consumer<Line> lines) {
    this(lines, _ -> true);
  }

  @Override
  public void input(long nanos, int node, Input input) {
    if (!(input instanceof Input.Message)) {
      write(nanos, node, describe(input));
    }
  }

  @Override
  public void received(long nanos, Envelope envelope) {
    write(nanos, "receive", envelope);
  }

  @Override
  public void output(long nanos, int node, Output output) {
    if (isShown.test(output)) {
      write(nanos, node, describe(output));
    }
  }

  @Override
  public void dropped(long nanos, Envelope envelope) {
    write(nanos, "drop", envelope);
  }

  @Override
  public void crashed(long nanos, int node) {
    write(nanos, node, new Content("stop"));
  }

  private void write(long nanos, String type, Envelope envelope) {
    Content content = new Content(type).with("from", envelope.from());
    write(nanos, envelope.message().to(), describe(content, envelope.message()));
  }

  private void write(long nanos, int node, Content content) {
    lines.accept(new Line(nanos, node, content.type(), content.fields()));
  }

  /// Returns the line for an input.
  static Line line(long nanos, int node, Input input) {
    Content content = describe(input);
    return new Line(nanos, node, content.type(), content.fields());
  }

  private static Content describe(Input input) {
    return switch (input) {
      case Input.Start start -> new Content("start").with("files", start.files().keySet());
      case Input.Stop() -> new Content("stop");
      case Input.Message(int from, byte[] data) ->
          new Content("receive").with("from", from).with("data", data);
      case Input.Timer(int id) -> new Content("timer").with("id", id);
      case Input.Synced(long id) -> new Content("synced").with("id", id);
      case Input.Request(long id, byte[] data) ->
          new Content("request").with("id", id).with("data", data);
      case Input.SetMembers(long id, List<Integer> voters, List<Integer> learners) ->
          new Content("set-members")
              .with("id", id)
              .with("voters", voters)
              .with("learners", learners);
      case Input.Campaign(long id) -> new Content("campaign").with("id", id);
      case Input.Closed(long id, boolean isComplete) ->
          new Content("closed").with("connection", id).with("complete", isComplete);
      case Input.Transfer(long id, int target) ->
          new Content("transfer").with("id", id).with("to", target);
      case Input.TakeSnapshot(long id) -> new Content("take-snapshot").with("id", id);
    };
  }

  private static Content describe(Output output) {
    return switch (output) {
      case Output.Send send -> describe(new Content("send").with("to", send.to()), send);
      case Output.Reply(long id, Output.Result result, int leader, byte[] data) -> {
        Content reply = new Content("reply").with("id", id).with("result", word(result));
        yield leader > 0 ? reply.with("leader", leader) : reply.with("data", data);
      }
      case Output.Via(long id) -> new Content("via").with("connection", id);
      case Output.Close(long id) -> new Content("close").with("connection", id);
      case Output.SetTimer(int id, long delay) ->
          new Content("set-timer").with("id", id).with("delay-nanos", delay);
      case Output.CancelTimer(int id) -> new Content("cancel-timer").with("id", id);
      case Output.Append(String file, byte[] data) ->
          new Content("append").with("file", file).with("data", data);
      case Output.Replace(String file, byte[] data) ->
          new Content("replace").with("file", file).with("data", data);
      case Output.Delete(String file) -> new Content("delete").with("file", file);
      case Output.Sync(long id, String file) -> covering(file, new Content("sync").with("id", id));
      case Output.Fsync(String file) -> covering(file, new Content("fsync"));
      case Output.Print(String text) -> new Content("print").with("text", text);
      case Output.Source(String location) -> new Content("source").with("text", location);
      case Output.Ran(String blocks) -> new Content("ran").with("text", blocks);
      case Output.InjectedError _ -> new Content("injected-error");
      case Output.Probe(String bug) -> new Content("probe").with("bug", bug);
      case Output.Fields(String text) -> new Content("fields").with("text", text);
      case Output.Cause(long input) -> new Content("cause").with("input", input);
      case Output.Crash(String reason) -> new Content("crash").with("text", reason);
      case Output.Abort(String reason) -> new Content("abort").with("text", reason);
      case Output.Estimate(Event event) -> describe(event).with("estimated", true);
      case Event event -> describe(event);
    };
  }

  private static Content describe(Event event) {
    return switch (event) {
      case Event.State(long term, int vote, Event.Role role, long commit) ->
          new Content("state")
              .with("term", term)
              .with("vote", vote)
              .with("role", word(role))
              .with("commit", commit);
      case Event.Members(List<Integer> voters, List<Integer> outgoing) ->
          new Content("voters").with("voters", voters).with("outgoing", outgoing);
      case Event.Entry(long index, long term, long hash) ->
          at("entry", index).with("term", term).with("hash", Long.toHexString(hash));
      case Event.Config(long index, Event.Members members) ->
          new Content("config").with("index", index).with("voters", members.voters());
      case Event.Truncate(long index) -> at("truncate", index);
      case Event.Snapshot(long index, long term) -> at("snapshot", index).with("term", term);
      case Event.Durable(long index, long term) -> at("durable", index).with("term", term);
      case Event.Apply(long index, long hash) ->
          at("apply", index).with("hash", Long.toHexString(hash));
      case Event.Restore(long index) -> at("restore", index);
      case Event.Digest(long index, long hash) ->
          at("digest", index).with("hash", Long.toHexString(hash));
      case Event.Read(long request, long index) when index == Event.Read.UNKNOWN_INDEX ->
          new Content("read").with("id", request);
      case Event.Read(long request, long index) ->
          new Content("read").with("id", request).with("index", index);
      case Event.Execute(long session, long sequence, long index) ->
          at("execute", index).with("session", session).with("sequence", sequence);
      case Event.Violation(String property, String evidence) ->
          new Content("violation").with("property", property).with("text", evidence);
    };
  }

  private static Content at(String type, long index) {
    return new Content(type).with("index", index);
  }

  private static Content describe(Content content, Output.Send message) {
    Summary summary = message.summary();
    if (summary.kind() != Summary.Kind.OTHER) {
      content
          .with("kind", word(summary.kind()))
          .with("term", summary.term())
          .with("index", summary.index())
          .with("log-term", summary.logTerm())
          .with("ok", summary.isOk());
    }
    return content.with("data", message.data());
  }

  /// Returns short ASCII text as it is, and any other data as its length and hash.
  private static String describe(byte[] data) {
    String text =
        new String(data, 0, Math.min(data.length, MAX_SHOWN_BYTES), StandardCharsets.ISO_8859_1);
    return data.length <= MAX_SHOWN_BYTES && text.chars().allMatch(c -> c >= ' ' && c <= '~')
        ? text
        : "%dB#%08x".formatted(data.length, Arrays.hashCode(data));
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static Content covering(String file, Content sync) {
    return file.isEmpty() ? sync : sync.with("file", file);
  }
}
