package dev.labrys.harness.cli.terminal;

/// Escapes text for a terminal, so that the content of a file quoted in a message cannot move the
/// cursor, change colors or overwrite earlier output.
public final class TerminalEscaper {
  private TerminalEscaper() {}

  /// Returns `text` with control characters written as escapes such as `\u001b`, except line feeds
  /// and tabs. A JSON document stays equivalent.
  static String of(String text) {
    StringBuilder escaped = new StringBuilder(text.length());
    text.codePoints()
        .forEach(next ->
            escaped.append(isUnsafe(next) ? "\\u%04x".formatted(next) : Character.toString(next)));
    return withoutCommands(escaped.toString());
  }

  /// Breaks up the lines that GitHub Actions would execute as commands.
  static String withoutCommands(String text) {
    return text.replaceAll("(?m)^(\\h*)::(?=[a-zA-Z][\\w-]*( .*)?::)", "$1: :");
  }

  /// Returns `text` on a single line, with line feeds and tabs escaped, too.
  public static String line(String text) {
    return of(text).replace("\n", "\\n").replace("\t", "\\t");
  }

  private static boolean isUnsafe(int codePoint) {
    return switch (Character.getType(codePoint)) {
      case Character.CONTROL -> codePoint != '\n' && codePoint != '\t';
      // Bidirectional overrides, zero-width characters, unusual line breaks.
      case Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
          Character.isBmpCodePoint(codePoint);
      case Character.SURROGATE -> true;
      default -> false;
    };
  }
}
