package dev.labrys.harness.systemfile.access;

import dev.labrys.history.record.NodeStatus;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads a node's role from a text that was not written for Labrys: see the field `leader`.
///
/// @param leads is found in the text if the node leads
/// @param term its first group is the node's term
public record LeaderPatterns(Pattern leads, Optional<Pattern> term) {
  /// Fetches the text.
  @FunctionalInterface
  public interface Source {
    String read() throws IOException;
  }

  /// Returns the status that a node's text shows now.
  ///
  /// A server may not read its role and its term atomically, and an old role with a new term looks
  /// like a second leader. So a claim to lead a term counts only if the next text repeats it.
  public NodeStatus status(Source source) throws IOException {
    NodeStatus first = parse(source.read());
    if (!first.isLeader() || !first.hasTerm()) {
      return first;
    }
    NodeStatus second = parse(source.read());
    return second.equals(first) ? first : new NodeStatus(false, second.term(), -1);
  }

  /// Returns the status in a text that was written at one time, such as a line of a log.
  public NodeStatus parse(String text) {
    long number =
        term.flatMap(pattern -> pattern.matcher(text).results().findFirst())
            .map(match -> match.group(1))
            .filter(digits -> digits.matches("\\d{1,18}"))
            .map(Long::parseLong)
            .orElse(NodeStatus.NO_TERM);
    return new NodeStatus(leads.matcher(text).find(), number, -1);
  }
}
