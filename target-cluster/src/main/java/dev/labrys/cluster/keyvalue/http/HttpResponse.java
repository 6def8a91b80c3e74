package dev.labrys.cluster.keyvalue.http;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A response of HTTP/1.1.
///
/// The JDK's client is not used, because it can't reach a simulated server, and because it may send
/// a request twice.
///
/// @param headers by their names in lower case
/// @param isDelimited whether the server has marked the end of the body. If it has only closed the
///   connection, a crash may have cut the body short
public record HttpResponse(
    int status, Map<String, String> headers, String body, boolean isDelimited) {
  private static final String END_OF_HEAD = "\r\n\r\n";
  private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] (\\d{3})\\b");
  private static final Pattern HEADER = Pattern.compile("\r\n([^:\\s]+):[ \t]*(.*)");
  private static final Pattern CHUNK = Pattern.compile("(?:\r\n)?(\\p{XDigit}{1,7})(?:;.*)?\r\n");
  private static final Set<Integer> WITHOUT_BODY = Set.of(204, 304);

  /// Returns whether `bytes` hold a response up to its marked end.
  static boolean isComplete(byte[] bytes) {
    return parse(bytes).filter(HttpResponse::isDelimited).isPresent();
  }

  /// Parses what has been received; empty if it is incomplete or not HTTP.
  static Optional<HttpResponse> parse(byte[] bytes) {
    // This encoding has one character for each byte.
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    int end = text.indexOf(END_OF_HEAD);
    Matcher statusLine = STATUS.matcher(text);
    if (end < 0 || !statusLine.lookingAt()) {
      return Optional.empty();
    }
    int status = Integer.parseInt(statusLine.group(1));
    Map<String, String> headers = new HashMap<>();
    HEADER
        .matcher(text.substring(0, end))
        .results()
        .forEach(
            line -> headers.put(line.group(1).toLowerCase(Locale.ROOT), line.group(2).strip()));
    String rest = text.substring(end + END_OF_HEAD.length());
    String length =
        WITHOUT_BODY.contains(status) ? "0" : headers.getOrDefault("content-length", "");
    boolean isChunked = "chunked".equalsIgnoreCase(headers.get("transfer-encoding"));
    boolean hasLength = length.matches("\\d{1,9}");
    Optional<String> body = Optional.of(rest);
    if (isChunked) {
      body = joinChunks(rest);
    } else if (hasLength) {
      int size = Integer.parseInt(length);
      body = body.filter(all -> all.length() >= size).map(all -> all.substring(0, size));
    }
    return body.map(content ->
        new HttpResponse(
            status,
            headers,
            new String(content.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)
                .strip(),
            isChunked || hasLength));
  }

  private static Optional<String> joinChunks(String text) {
    StringBuilder body = new StringBuilder();
    Matcher chunk = CHUNK.matcher(text);
    for (int at = 0; at < text.length() && chunk.region(at, text.length()).lookingAt(); ) {
      int size = Integer.parseInt(chunk.group(1), 16);
      if (size == 0) {
        return Optional.of(body.toString());
      }
      at = Math.min(chunk.end() + size, text.length());
      body.append(text, chunk.end(), at);
    }
    return Optional.empty();
  }

  /// Returns the body, if it is certain to be whole.
  String wholeBody() throws IOException {
    if (isDelimited || HttpText.json(body).isContainer()) {
      return body;
    }
    throw new IOException(
        "HTTP %d without Content-Length, so its body may be cut short".formatted(status));
  }
}
