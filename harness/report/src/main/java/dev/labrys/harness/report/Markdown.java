package dev.labrys.harness.report;

/// Quotes untrusted text in Markdown.
public final class Markdown {
  private Markdown() {}

  /// Collapses whitespace and escapes characters that could form a link, a mention or HTML.
  public static String escape(String text) {
    return text.replaceAll("\\s+", " ").replaceAll("([\\\\\\[\\]<>`*@])", "\\\\$1");
  }

  /// Returns a code block. It is indented, because text could close a fence.
  public static String code(String text) {
    return text.indent(4);
  }
}
