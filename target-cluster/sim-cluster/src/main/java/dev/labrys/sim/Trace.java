package dev.labrys.sim;

import dev.labrys.sim.api.Event;
import dev.labrys.sim.api.Input;
import dev.labrys.sim.api.Output;
import dev.labrys.sim.api.Summary;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Consumer;

/// Writes one line for everything that happens in a simulation. Two runs are identical if their
/// traces are, because payloads are shown with a hash.
///
/// @param lines receives each line, without its terminator
public record Trace(Consumer<String> lines) implements Observer {
  private static final int MAX_SHOWN_BYTES = 60;

  @Override
  public void input(long nanos, int node, Input input) {
    if (!(input instanceof Input.Message)) {
      write(nanos, node, "< " + describe(input));
    }
  }

  @Override
  public void received(long nanos, int from, Output.Send message) {
    write(
        nanos,
        message.to(),
        "< message from n%d: %s".formatted(from, describe(message.summary(), message.data())));
  }

  @Override
  public void output(long nanos, int node, Output output) {
    write(nanos, node, "  " + describe(output));
  }

  @Override
  public void dropped(long nanos, int from, Output.Send message) {
    write(
        nanos,
        message.to(),
        "x dropped from n%d: %s".formatted(from, describe(message.summary(), message.data())));
  }

  @Override
  public void crashed(long nanos, int node) {
    write(nanos, node, "x stopped");
  }

  private void write(long nanos, int node, String text) {
    lines.accept(
        String.format(
            Locale.ROOT, "%11.6f n%d %s", nanos / 1e9, node, text.replaceAll("\\p{Cntrl}", " ")));
  }

  static String describe(Input input) {
    return switch (input) {
      case Input.Start start -> "start with files " + start.files().keySet();
      case Input.Stop() -> "stop";
      case Input.Message(int from, byte[] data) ->
          "message from n%d: %s".formatted(from, describe(data));
      case Input.Timer(int id) -> "timer " + id;
      case Input.Synced(long id) -> "synced " + id;
      case Input.Request(long id, byte[] data) -> "request %d: %s".formatted(id, describe(data));
      case Input.SetMembers set -> "request %d: set members %s".formatted(set.id(), set.voters());
      case Input.Transfer(long id, int target) ->
          "request %d: transfer to n%d".formatted(id, target);
      case Input.TakeSnapshot(long id) -> "request %d: take a snapshot".formatted(id);
    };
  }

  private static String describe(Output output) {
    return switch (output) {
      case Output.Send send ->
          "send to n%d: %s".formatted(send.to(), describe(send.summary(), send.data()));
      case Output.Reply reply ->
          "reply %d: %s %s"
              .formatted(
                  reply.id(),
                  word(reply.result()),
                  reply.leader() > 0 ? "n" + reply.leader() : describe(reply.data()));
      case Output.SetTimer(int id, long delay) ->
          String.format(Locale.ROOT, "set timer %d to %.6f s", id, delay / 1e9);
      case Output.CancelTimer(int id) -> "cancel timer " + id;
      case Output.Append(String file, byte[] data) ->
          "append to %s: %s".formatted(file, describe(data));
      case Output.Replace(String file, byte[] data) ->
          "replace %s: %s".formatted(file, describe(data));
      case Output.Delete(String file) -> "delete " + file;
      case Output.Sync(long id) -> "sync " + id;
      case Output.Fsync() -> "fsync";
      case Output.Print(String text) -> "print " + text;
      case Output.Source(String location) -> "source " + location;
      case Output.Crash(String reason) -> "crash " + reason;
      case Event event -> event.toString();
    };
  }

  private static String describe(Summary summary, byte[] data) {
    return summary.kind() == Summary.Kind.OTHER
        ? describe(data)
        : "%s term=%d index=%d log-term=%d%s #%08x"
            .formatted(
                word(summary.kind()),
                summary.term(),
                summary.index(),
                summary.logTerm(),
                summary.isOk() ? " ok" : "",
                Arrays.hashCode(data));
  }

  /// Returns short ASCII text as it is, and any other data as its length and hash.
  private static String describe(byte[] data) {
    String text =
        new String(data, 0, Math.min(data.length, MAX_SHOWN_BYTES), StandardCharsets.ISO_8859_1);
    return data.length <= MAX_SHOWN_BYTES && text.chars().allMatch(c -> c >= ' ' && c <= '~')
        ? text
        : "%d bytes #%08x".formatted(data.length, Arrays.hashCode(data));
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
