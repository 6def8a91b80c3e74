package dev.labrys.harness.report;

/// Quotes untrusted text in Markdown.
public final class Markdown {
  private static final String ZERO_WIDTH_SPACE = "\u200b";

  private Markdown() {}

  /// Collapses whitespace and escapes characters that could form a link, a mention or HTML.
  public static String escape(String text) {
    return withoutMentions(text).replaceAll("\\s+", " ").replaceAll("([\\\\\\[\\]<>`*])", "\\\\$1");
  }

  /// Keeps a chat service from turning a URL into a link, or a name into a mention.
  public static String withoutLinks(String text) {
    return withoutMentions(text).replace("://", ":" + ZERO_WIDTH_SPACE + "//");
  }

  /// Services find mentions after they have removed backslashes, so those don't escape them.
  private static String withoutMentions(String text) {
    return text.replaceAll("(?<![A-Za-z0-9])@", "@" + ZERO_WIDTH_SPACE);
  }

  /// Returns a code block. It is indented, because text could close a fence.
  public static String code(String text) {
    return text.indent(4);
  }
}
