package dev.labrys.checker.model;

import java.util.Collection;
import java.util.List;
import java.util.Locale;

/// Suggests similar names for an unknown one.
public final class NameSuggestions {
  private static final int MAX_DISTANCE = 2;

  private NameSuggestions() {}

  /// Returns the error message for a `name` that is not among `names`.
  public static String unknownName(String kind, String name, Collection<String> names) {
    List<String> similar = similar(name, names);
    String hint = similar.isEmpty() ? "" : "; did you mean " + String.join(" or ", similar) + "?";
    return "unknown %s \"%s\"%s Valid names: %s"
        .formatted(kind, name, hint.isEmpty() ? "." : hint, String.join(", ", names));
  }

  /// Returns those of `names` for which `name` may be a mistake.
  public static List<String> similar(String name, Collection<String> names) {
    return names.stream().filter(known -> isSimilar(name, known)).toList();
  }

  private static boolean isSimilar(String name, String known) {
    String normalized = name.toLowerCase(Locale.ROOT).replace('_', '-').replace(' ', '-');
    boolean isSubstring =
        normalized.length() > 1 && (known.contains(normalized) || normalized.contains(known));
    return isSubstring || distance(normalized, known) <= MAX_DISTANCE;
  }

  /// Returns the Levenshtein distance between two strings.
  private static int distance(String first, String second) {
    int[] row = new int[second.length() + 1];
    for (int column = 0; column <= second.length(); column++) {
      row[column] = column;
    }
    for (int line = 1; line <= first.length(); line++) {
      int diagonal = row[0];
      row[0] = line;
      for (int column = 1; column <= second.length(); column++) {
        int substitution = diagonal + (first.charAt(line - 1) == second.charAt(column - 1) ? 0 : 1);
        diagonal = row[column];
        row[column] = Math.min(substitution, 1 + Math.min(row[column - 1], diagonal));
      }
    }
    return row[second.length()];
  }
}
