package dev.labrys.cluster.host;

import java.util.List;
import java.util.stream.Collectors;

/// Writes a command as a line that a POSIX shell splits into the same words.
public final class ShellWords {
  private ShellWords() {}

  public static String join(List<String> words) {
    return words.stream().map(ShellWords::quote).collect(Collectors.joining(" "));
  }

  public static String quote(String word) {
    return word.matches("[\\w/.,:=@+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
