package dev.labrys.harness.report;

import dev.labrys.checker.Status;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/// Text for a terminal, which is wrapped to its width and may have colors.
///
/// Prose is wrapped with a hanging indent. Commands, paths and drawings are never wrapped, so that
/// they can be copied. All text is escaped, because much of it comes from the system under test.
public final class TerminalLayout {
  private static final int MAX_LINE_LENGTH = 8_000;
  private static final int LABEL_WIDTH = 11;

  /// Matches the spaces at which a line may break. A number stays with its unit.
  private static final Pattern BREAK = Pattern.compile(" (?!m?s\\b)");

  private final Style style;
  private final StringBuilder out = new StringBuilder();

  /// What a terminal can show, and how much its user wants to see.
  public record Style(int width, boolean hasColor, boolean isVerbose) {
    /// The style of a text file: it has everything, and lines of any length.
    public static final Style PLAIN = new Style(Integer.MAX_VALUE, false, true);
  }

  /// The emphasis of some text.
  public enum Tone {
    NORMAL(""),
    GOOD("32;1"),
    BAD("31;1"),
    WARNING("33"),
    FAINT("2"),
    STRONG("1");

    private final String code;

    Tone(String code) {
      this.code = code;
    }

    static Tone of(Status status) {
      return switch (status) {
        case VALID -> GOOD;
        case INVALID -> BAD;
        case VACUOUS, UNKNOWN, INCONCLUSIVE -> WARNING;
      };
    }
  }

  public TerminalLayout(Style style) {
    this.style = style;
  }

  public Style style() {
    return style;
  }

  /// Adds a verdict in capitals, followed by what it is about.
  public TerminalLayout verdict(Status status, String subject) {
    return wrap(
        Tone.of(status), status.word().toUpperCase(Locale.ROOT) + "  ", Tone.NORMAL, subject);
  }

  /// Adds a row of a table with two columns.
  public TerminalLayout field(String label, String text) {
    return wrap(Tone.FAINT, label(label), Tone.NORMAL, text);
  }

  /// Adds such a row with a command or a path.
  public TerminalLayout command(String label, String command) {
    out.append(paint(Tone.FAINT, label(label)));
    return verbatim(Tone.NORMAL, command);
  }

  /// Adds a paragraph whose further lines are indented by the length of `prefix`.
  public TerminalLayout paragraph(Tone tone, String prefix, String text) {
    return wrap(tone, prefix, tone, text);
  }

  /// Adds lines of prose or of a table. A long line continues below the start of its last column.
  public TerminalLayout text(String lines) {
    lines
        .replace("\t", "    ")
        .lines()
        .forEach(line -> {
          int gap = line.lastIndexOf("  ", style.width() / 2);
          int start = gap < 0 ? 0 : gap + 2;
          paragraph(Tone.NORMAL, line.substring(0, start), line.substring(start));
        });
    return this;
  }

  /// Adds a line that is not wrapped.
  public TerminalLayout verbatim(Tone tone, String line) {
    out.append(paint(tone, line.stripTrailing())).append('\n');
    return this;
  }

  public TerminalLayout blank() {
    return verbatim(Tone.NORMAL, "");
  }

  private TerminalLayout wrap(Tone prefixTone, String prefix, Tone tone, String text) {
    out.append(paint(prefixTone, text.isBlank() ? prefix.stripTrailing() : prefix));
    StringJoiner line = new StringJoiner(" ");
    for (String word : BREAK.split(DisplayText.text(text, MAX_LINE_LENGTH), -1)) {
      if (line.length() > 0
          && prefix.length() + line.length() + 1 + word.length() > style.width()) {
        verbatim(tone, line.toString());
        out.repeat(' ', prefix.length());
        line = new StringJoiner(" ");
      }
      line.add(word);
    }
    return verbatim(tone, line.toString());
  }

  private static String label(String label) {
    return ("  %-" + LABEL_WIDTH + "s ").formatted(label);
  }

  private String paint(Tone tone, String raw) {
    String text = DisplayText.text(raw, MAX_LINE_LENGTH);
    return style.hasColor() && tone != Tone.NORMAL && !text.isBlank()
        ? "\u001b[%sm%s\u001b[0m".formatted(tone.code, text)
        : text;
  }

  @Override
  public String toString() {
    return out.toString();
  }
}
