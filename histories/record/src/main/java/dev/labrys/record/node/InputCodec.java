package dev.labrys.record.node;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Writes and reads an [Input], without the `NODE NOW` that precedes it.

public final class InputCodec {
  private InputCodec() {}

  public static LineWriter write(Input input, LineWriter line) {
    return switch (input) {
      case Input.Start start -> writeStart(start, line.word("start"));
      case Input.Stop() -> line.word("stop");
      case Input.Message(int from, byte[] data) -> line.word("message").number(from).data(data);
      case Input.Timer(int id) -> line.word("timer").number(id);
      case Input.Synced(long id) -> line.word("synced").number(id);
      case Input.Request(long id, byte[] data) -> line.word("request").number(id).text(data);
      case Input.SetMembers(long id, List<Integer> voters, List<Integer> learners) -> {
        line.word("members").number(id).list(voters);
        yield learners.isEmpty() ? line : line.list(learners);
      }
      case Input.Campaign(long id) -> line.word("campaign").number(id);
      case Input.Closed(long id, boolean isComplete) ->
          line.word("closed").number(id).number(isComplete ? 1 : 0);
      case Input.Transfer(long id, int target) -> line.word("transfer").number(id).number(target);
      case Input.TakeSnapshot(long id) -> line.word("snapshot").number(id);
    };
  }

  public static Input read(int node, LineReader line) {
    return switch (line.word()) {
      case "start" -> readStart(node, line);
      case "stop" -> new Input.Stop();
      case "message" -> new Input.Message(line.integer(), line.data());
      case "timer" -> new Input.Timer(line.integer());
      case "synced" -> new Input.Synced(line.number());
      case "request" -> new Input.Request(line.number(), line.rest());
      case "members" ->
          new Input.SetMembers(
              line.number(), line.list(), line.hasWord() ? line.list() : List.of());
      case "campaign" -> new Input.Campaign(line.number());
      case "closed" -> new Input.Closed(line.number(), line.number() != 0);
      case "transfer" -> new Input.Transfer(line.number(), line.integer());
      case "snapshot" -> new Input.TakeSnapshot(line.number());
      default -> throw new IllegalArgumentException("unknown input " + line.quote());
    };
  }

  private static LineWriter writeStart(Input.Start start, LineWriter line) {
    line.number(start.seed()).list(start.members());
    new TreeMap<>(start.settings()).forEach((key, value) -> line.word(key + "=" + escape(value)));
    start
        .files()
        .forEach((name, data) ->
            line.word(
                "@"
                    + name
                    + "="
                    + (data.length == 0 ? "-" : Base64.getEncoder().encodeToString(data))));
    return line;
  }

  private static Input readStart(int node, LineReader line) {
    long seed = line.number();
    List<Integer> members = line.list();
    Map<String, String> settings = new TreeMap<>();
    SortedMap<String, byte[]> files = new TreeMap<>();
    while (line.hasWord()) {
      String[] pair = line.word().split("=", 2);
      if (pair[0].startsWith("@")) {
        files.put(
            pair[0].substring(1), LineReader.decode(pair[1].getBytes(StandardCharsets.US_ASCII)));
      } else {
        settings.put(pair[0], unescape(pair[1]));
      }
    }
    return new Input.Start(node, seed, members, settings, files);
  }

  private static String escape(String value) {
    return value.replace("%", "%25").replace(" ", "%20").replace("\n", "%0A");
  }

  private static String unescape(String value) {
    return value.replace("%0A", "\n").replace("%20", " ").replace("%25", "%");
  }
}
