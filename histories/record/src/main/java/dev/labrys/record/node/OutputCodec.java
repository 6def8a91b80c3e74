package dev.labrys.record.node;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// Writes and reads the lines that a child sends.
public final class OutputCodec {
  /// The line that follows the outputs of a step.
  public static final String DONE = "done";

  public static final String HELLO = "labrys";

  private static final int VERSION = 1;
  private static final Keywords<Feature> FEATURES = new Keywords<>(Feature.values());
  private static final Keywords<Event.Role> ROLES = new Keywords<>(Event.Role.values());
  private static final Keywords<Summary.Kind> KINDS = new Keywords<>(Summary.Kind.values());

  private OutputCodec() {}

  public static LineWriter writeHello(Set<Feature> features, LineWriter line) {
    line.word(HELLO).number(VERSION);
    features.stream().sorted().map(FEATURES::word).forEach(line::word);
    return line;
  }

  public static Set<Feature> readHello(LineReader line) {
    if (!line.word().equals(HELLO)) {
      throw badHello();
    }
    return readFeatures(line);
  }

  private static IllegalArgumentException badHello() {
    return new IllegalArgumentException(
        "the first line must be 'labrys %d', followed by the features".formatted(VERSION));
  }

  /// Reads the first line after its first word.
  public static Set<Feature> readFeatures(LineReader line) {
    if (line.number() != VERSION) {
      throw badHello();
    }
    Set<Feature> features = EnumSet.noneOf(Feature.class);
    while (line.hasWord()) {
      features.add(FEATURES.parse(line.word()));
    }
    return Collections.unmodifiableSet(features);
  }

  public static LineWriter write(Output output, LineWriter line) {
    return switch (output) {
      case Output.Send(int to, byte[] data, Summary summary) ->
          writeSummary(summary, line.word("send").number(to).data(data));
      case Output.Reply(long id, Output.Result result, int leader, byte[] data) ->
          switch (result) {
            case OK -> line.word("ok").number(id).text(data);
            case FAIL -> line.word("fail").number(id).text(data);
            case REDIRECT -> line.word("redirect").number(id).number(leader);
            case UNKNOWN -> line.word("unknown").number(id).text(data);
          };
      case Output.Via(long id) -> line.word("via").number(id);
      case Output.Close(long id) -> line.word("close").number(id);
      case Output.SetTimer(int id, long delay) -> line.word("timer").number(id).number(delay);
      case Output.CancelTimer(int id) -> line.word("cancel").number(id);
      case Output.Append(String file, byte[] data) -> line.word("append").word(file).data(data);
      case Output.Replace(String file, byte[] data) -> line.word("replace").word(file).data(data);
      case Output.Delete(String file) -> line.word("delete").word(file);
      case Output.Sync(long id) -> line.word("sync").number(id);
      case Output.Fsync() -> line.word("fsync");
      case Output.Print(String text) -> line.word("print").text(text);
      case Output.Source(String location) -> line.word("source").text(location);
      case Output.Fields(String text) -> line.word("fields").text(text);
      case Output.Cause(long input) -> line.word("cause").number(input);
      case Output.Estimate(Event event) -> writeEvent(event, line.word("estimate"));
      case Output.Crash(String reason) -> line.word("crash").text(reason);
      case Output.Abort(String reason) -> line.word("abort").text(reason);
      case Event event -> writeEvent(event, line);
    };
  }

  /// Reads the rest of a line whose first word is `keyword`.
  public static Output read(String keyword, LineReader line) {
    return switch (keyword) {
      case "send" -> new Output.Send(line.integer(), line.data(), readSummary(line));
      case "ok" -> new Output.Reply(line.number(), Output.Result.OK, 0, line.rest());
      case "fail" -> new Output.Reply(line.number(), Output.Result.FAIL, 0, line.rest());
      case "redirect" -> Output.Reply.redirect(line.number(), line.integer());
      case "unknown" -> new Output.Reply(line.number(), Output.Result.UNKNOWN, 0, line.rest());
      case "via" -> new Output.Via(line.number());
      case "close" -> new Output.Close(line.number());
      case "timer" -> new Output.SetTimer(line.integer(), line.number());
      case "cancel" -> new Output.CancelTimer(line.integer());
      case "append" -> new Output.Append(readFileName(line), line.data());
      case "replace" -> new Output.Replace(readFileName(line), line.data());
      case "delete" -> new Output.Delete(readFileName(line));
      case "sync" -> new Output.Sync(line.number());
      case "fsync" -> new Output.Fsync();
      case "print" -> new Output.Print(line.text());
      case "source" -> new Output.Source(line.text());
      case "fields" -> new Output.Fields(line.text());
      case "cause" -> new Output.Cause(line.number());
      case "estimate" -> new Output.Estimate(readEvent(line.word(), line));
      case "crash" -> new Output.Crash(line.text());
      case "abort" -> new Output.Abort(line.text());
      default -> readEvent(keyword, line);
    };
  }

  private static LineWriter writeEvent(Event event, LineWriter line) {
    return switch (event) {
      case Event.State(long term, int vote, Event.Role role, long commit) ->
          line.word("state").number(term).number(vote).word(ROLES.word(role)).number(commit);
      case Event.Members(List<Integer> voters, List<Integer> outgoing) ->
          line.word("voters").list(voters).list(outgoing);
      case Event.Entry(long index, long term, long hash) ->
          line.word("entry").number(index).number(term).hash(hash);
      case Event.Config(long index, Event.Members members) ->
          line.word("config").number(index).list(members.voters()).list(members.outgoing());
      case Event.Truncate(long index) -> line.word("truncate").number(index);
      case Event.Snapshot(long index, long term) ->
          line.word("snapshot").number(index).number(term);
      case Event.Durable(long index, long term) -> line.word("durable").number(index).number(term);
      case Event.Apply(long index, long hash) -> line.word("apply").number(index).hash(hash);
      case Event.Restore(long index) -> line.word("restore").number(index);
      case Event.Digest(long index, long hash) -> line.word("digest").number(index).hash(hash);
      case Event.Read(long request) -> line.word("read").number(request);
      case Event.Execute(long session, long sequence, long index) ->
          line.word("execute").number(session).number(sequence).number(index);
      case Event.Violation(String property, String evidence) ->
          line.word("violation").word(property.replace(' ', '_')).text(evidence);
    };
  }

  public static Event readEvent(String keyword, LineReader line) {
    return switch (keyword) {
      case "state" ->
          new Event.State(line.number(), line.integer(), ROLES.parse(line.word()), line.number());
      case "voters" -> new Event.Members(line.list(), line.list());
      case "entry" -> new Event.Entry(line.number(), line.number(), line.number());
      case "config" -> new Event.Config(line.number(), new Event.Members(line.list(), line.list()));
      case "truncate" -> new Event.Truncate(line.number());
      case "snapshot" -> new Event.Snapshot(line.number(), line.number());
      case "durable" -> new Event.Durable(line.number(), line.number());
      case "apply" -> new Event.Apply(line.number(), line.number());
      case "restore" -> new Event.Restore(line.number());
      case "digest" -> new Event.Digest(line.number(), line.number());
      case "read" -> new Event.Read(line.number());
      case "execute" -> new Event.Execute(line.number(), line.number(), line.number());
      case "violation" -> new Event.Violation(line.word().replace('_', ' '), line.text());
      default -> throw new IllegalArgumentException("unknown output");
    };
  }

  public static LineWriter writeSummary(Summary summary, LineWriter line) {
    return summary.kind() == Summary.Kind.OTHER
        ? line
        : line.word(KINDS.word(summary.kind()))
            .number(summary.term())
            .number(summary.index())
            .number(summary.logTerm())
            .number(summary.isOk() ? 1 : 0);
  }

  private static Summary readSummary(LineReader line) {
    return line.hasWord()
        ? new Summary(
            KINDS.parse(line.word()),
            line.number(),
            line.number(),
            line.number(),
            line.number() != 0)
        : Summary.NONE;
  }

  private static String readFileName(LineReader line) {
    String name = line.word();
    if (name.contains("=")) {
      throw new IllegalArgumentException("a file name must not contain '='");
    }
    return name;
  }
}
