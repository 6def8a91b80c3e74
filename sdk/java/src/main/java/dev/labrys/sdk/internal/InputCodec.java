package dev.labrys.sdk.internal;

import dev.labrys.sdk.node.Input;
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
    if (input instanceof Input.Message message) {
      return line.word("message").number(message.from()).data(message.data());
    } else if (input instanceof Input.Timer timer) {
      return line.word("timer").number(timer.id());
    } else if (input instanceof Input.Synced synced) {
      return line.word("synced").number(synced.id());
    } else if (input instanceof Input.Request request) {
      return line.word("request").number(request.id()).text(request.data());
    } else if (input instanceof Input.Start start) {
      return writeStart(start, line.word("start"));
    } else if (input instanceof Input.Stop) {
      return line.word("stop");
    } else if (input instanceof Input.SetMembers members) {
      line.word("members").number(members.id()).list(members.voters());
      return members.learners().isEmpty() ? line : line.list(members.learners());
    } else if (input instanceof Input.Campaign campaign) {
      return line.word("campaign").number(campaign.id());
    } else if (input instanceof Input.Closed closed) {
      return line.word("closed").number(closed.connection()).number(closed.isComplete() ? 1 : 0);
    } else if (input instanceof Input.Transfer transfer) {
      return line.word("transfer").number(transfer.id()).number(transfer.target());
    } else if (input instanceof Input.TakeSnapshot snapshot) {
      return line.word("snapshot").number(snapshot.id());
    }
    throw new IllegalArgumentException("unknown input " + input);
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
