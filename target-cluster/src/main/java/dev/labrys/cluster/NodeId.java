package dev.labrys.cluster;

import dev.labrys.history.PublicApi;
import java.util.regex.Pattern;

/// The name of a node, such as `n1`, unique within its cluster.
///
/// Names are restricted because they are used as host names, as folder names and in schedules. `n2`
/// sorts before `n10`.
@PublicApi
public record NodeId(String name) implements Comparable<NodeId> {
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,31}");

  public NodeId {
    if (!isName(name)) {
      throw new IllegalArgumentException(
          "invalid node name \"%s\": expected a lower-case letter and up to 31 letters, digits or hyphens"
              .formatted(name));
    }
  }

  public static boolean isName(String text) {
    return NAME.matcher(text).matches();
  }

  /// Returns the node `n<number>`; numbers start at 1.
  public static NodeId numbered(int number) {
    if (number < 1) {
      throw new IllegalArgumentException("node numbers start at 1: " + number);
    }
    return new NodeId("n" + number);
  }

  /// Compares by length, and then alphabetically.
  @Override
  public int compareTo(NodeId other) {
    int byLength = Integer.compare(name.length(), other.name.length());
    return byLength != 0 ? byLength : name.compareTo(other.name);
  }

  @Override
  public String toString() {
    return name;
  }
}
