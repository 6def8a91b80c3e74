package dev.labrys.cluster.keyvalue.line;

import dev.labrys.cluster.keyvalue.MalformedReplyException;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.ReplicaHash;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses the replies to the requests `status` and `hash`.
public final class LineStatus {
  private static final Pattern STATUS =
      Pattern.compile(
          "(leader|follower)(?: (\\d{1,18}))?(?: (\\d{1,18}))?((?: [a-z-]+=\\S{1,128}){0,16})");

  public static final String SYNTAX =
      "ok leader|follower [TERM [COMMITTED]] [applied=N [hash=WORD]] [last=N] [last-term=N]"
          + " [snapshot=N]";
  private static final Pattern HASH = Pattern.compile("(\\S{1,128}) (\\S{1,128})");
  private static final Pattern FIELD = Pattern.compile("([a-z-]+)=(\\S+)");
  private static final List<String> INDEX_FIELDS =
      List.of("last", "snapshot", "applied", "last-term");

  private LineStatus() {}

  /// Parses the reply to `status`; empty if it is malformed. Unknown fields are ignored.
  public static Optional<NodeStatus> parse(String reply) {
    Matcher matcher = STATUS.matcher(reply);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    Map<String, String> fields = fields(reply);
    if (INDEX_FIELDS.stream()
            .map(fields::get)
            .anyMatch(text -> text != null && !text.equals("-1") && index(text) < 0)
        || (fields.containsKey("hash") && !fields.containsKey("applied"))) {
      return Optional.empty();
    }
    NodeStatus.Log log =
        new NodeStatus.Log(
            index(matcher.group(3)),
            index(fields.get("last")),
            index(fields.get("snapshot")),
            index(fields.get("applied")),
            index(fields.get("last-term")));
    String hash = fields.get("hash");
    return Optional.of(
        new NodeStatus(
            matcher.group(1).equals("leader"),
            matcher.group(2) == null ? NodeStatus.NO_TERM : Long.parseLong(matcher.group(2)),
            log,
            hash == null || log.applied() < 0
                ? OptionalLong.empty()
                : OptionalLong.of(hash.hashCode())));
  }

  /// Parses the reply to `groups`.
  public static Map<String, NodeStatus> parseGroups(String reply) throws MalformedReplyException {
    Map<String, NodeStatus> groups = new HashMap<>();
    for (String group : reply.isBlank() ? new String[0] : reply.split(";", -1)) {
      String[] words = group.strip().split(" ", 2);
      Optional<NodeStatus> status = words.length < 2 ? Optional.empty() : parse(words[1]);
      if (status.isEmpty() || groups.put(words[0], status.get()) != null) {
        throw new MalformedReplyException(
            "'ok %s' does not match 'ok GROUP leader|follower [TERM [COMMITTED]]; GROUP ...', with each group once"
                .formatted(LineConnection.truncate(reply)));
      }
    }
    return groups;
  }

  /// Parses the reply to `hash`.
  public static ReplicaHash parseHash(String reply) throws MalformedReplyException {
    Matcher matcher = HASH.matcher(reply);
    if (!matcher.matches()) {
      throw new MalformedReplyException(
          "'ok %s' does not match 'ok POSITION HASH'".formatted(LineConnection.truncate(reply)));
    }
    return new ReplicaHash(matcher.group(1), matcher.group(2));
  }

  /// Returns the `NAME=VALUE` fields of a reply.
  public static Map<String, String> fields(String reply) {
    Map<String, String> fields = new HashMap<>();
    FIELD.matcher(reply).results().forEach(each -> fields.put(each.group(1), each.group(2)));
    return fields;
  }

  /// Parses an index; -1 if it is absent or malformed.
  private static long index(@Nullable String text) {
    return text != null && text.matches("\\d{1,18}") ? Long.parseLong(text) : -1;
  }
}
