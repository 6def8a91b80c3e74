package dev.labrys.harness.report;

/// Escapes text for HTML.
final class Html {
  private Html() {}

  /// Returns an entry of a description list.
  static String fact(String name, String html) {
    return "<div><dt>" + name + "</dt><dd>" + html + "</dd></div>\n";
  }

  /// Returns a duration in a suitable unit: `125 µs`.
  static String duration(long nanos) {
    return DisplayText.duration(nanos).replace(" us", " µs");
  }

  /// Returns the text escaped for an element or a quoted attribute.
  static String escape(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
  }
}
