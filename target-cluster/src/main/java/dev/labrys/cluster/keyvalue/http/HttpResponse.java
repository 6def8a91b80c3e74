package dev.labrys.cluster.keyvalue.http;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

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
  private static final int MAX_HEAD_BYTES = 1 << 16;

  /// Returns whether `bytes` hold a response up to its marked end.
  static boolean isComplete(byte[] bytes) {
    return parse(bytes).filter(HttpResponse::isDelimited).isPresent();
  }

  /// Parses what has been received; empty if it is incomplete or not HTTP.
  static Optional<HttpResponse> parse(byte[] bytes) {
    EmbeddedChannel decoder =
        new EmbeddedChannel(
            new HttpResponseDecoder(
                new HttpDecoderConfig()
                    .setMaxInitialLineLength(MAX_HEAD_BYTES)
                    .setMaxHeaderSize(MAX_HEAD_BYTES)));
    try {
      decoder.writeInbound(Unpooled.wrappedBuffer(bytes));
      return read(decoder);
    } finally {
      decoder.finishAndReleaseAll();
    }
  }

  private static Optional<HttpResponse> read(EmbeddedChannel decoder) {
    Optional<HttpResponse> head = Optional.empty();
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    for (HttpObject part = decoder.readInbound(); part != null; part = decoder.readInbound()) {
      if (part instanceof HttpContent content) {
        body.writeBytes(ByteBufUtil.getBytes(content.content()));
        content.release();
      }
      if (part.decoderResult().isFailure()) {
        return Optional.empty();
      }
      if (part instanceof io.netty.handler.codec.http.HttpResponse next) {
        // An interim response, such as 100 Continue, precedes the real one.
        head =
            next.status().codeClass() == HttpStatusClass.INFORMATIONAL
                ? Optional.empty()
                : Optional.of(withoutBody(next));
      } else if (part instanceof LastHttpContent && head.isPresent()) {
        return head.map(response -> response.withBody(body, true));
      }
    }
    return head.filter(response -> !response.isDelimited)
        .map(response -> response.withBody(body, false));
  }

  private static HttpResponse withoutBody(io.netty.handler.codec.http.HttpResponse head) {
    Map<String, String> headers = new HashMap<>();
    head.headers()
        .forEach(field -> headers.put(field.getKey().toLowerCase(Locale.ROOT), field.getValue()));
    return new HttpResponse(
        head.status().code(),
        headers,
        "",
        HttpUtil.isContentLengthSet(head) || HttpUtil.isTransferEncodingChunked(head));
  }

  private HttpResponse withBody(ByteArrayOutputStream bytes, boolean hasEnd) {
    return new HttpResponse(
        status, headers, bytes.toString(StandardCharsets.UTF_8).strip(), hasEnd);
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
