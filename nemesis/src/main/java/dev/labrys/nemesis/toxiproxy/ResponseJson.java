package dev.labrys.nemesis.toxiproxy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.labrys.nemesis.toxiproxy.internal.ApiException;
import dev.labrys.nemesis.toxiproxy.toxic.Toxic;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/// Serializes API responses as JSON.
final class ResponseJson {
  private static final JsonFactory FACTORY = new JsonFactory();

  private ResponseJson() {}

  private interface Content {
    void writeTo(JsonGenerator json) throws IOException;
  }

  /// Returns an object with the given fields.
  private static String object(Content fields) {
    return text(json -> {
      json.writeStartObject();
      fields.writeTo(json);
      json.writeEndObject();
    });
  }

  private static String text(Content content) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = FACTORY.createGenerator(text)) {
      content.writeTo(json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  static String proxy(Proxy proxy) {
    return text(json -> write(proxy, json));
  }

  /// Returns an object with all proxies by name.
  static String proxies(Collection<Proxy> proxies) {
    return object(json -> {
      for (Proxy proxy : proxies) {
        json.writeFieldName(proxy.name());
        write(proxy, json);
      }
    });
  }

  /// Returns the response to `/populate`, in which an empty list is `null`.
  static String populated(List<Proxy> proxies) {
    return object(json -> writeList(proxies, json));
  }

  /// Returns the error response to `/populate`, which lists the proxies handled before the error.
  static String populated(List<Proxy> proxies, ApiException error) {
    return object(json -> {
      writeError(error, json);
      writeList(proxies, json);
    });
  }

  private static void writeList(List<Proxy> proxies, JsonGenerator json) throws IOException {
    json.writeFieldName("proxies");
    if (proxies.isEmpty()) {
      json.writeNull();
      return;
    }
    json.writeStartArray();
    for (Proxy proxy : proxies) {
      write(proxy, json);
    }
    json.writeEndArray();
  }

  static String toxic(Toxic toxic) {
    return text(json -> write(toxic, json));
  }

  static String toxics(List<Toxic> toxics) {
    return text(json -> writeAll(toxics, json));
  }

  static String error(ApiException error) {
    return object(json -> writeError(error, json));
  }

  private static void writeError(ApiException error, JsonGenerator json) throws IOException {
    json.writeStringField("error", error.text());
    json.writeNumberField("status", error.status());
  }

  private static void write(Proxy proxy, JsonGenerator json) throws IOException {
    json.writeStartObject();
    json.writeStringField("name", proxy.name());
    json.writeStringField("listen", proxy.listen());
    json.writeStringField("upstream", proxy.upstream());
    json.writeBooleanField("enabled", proxy.isEnabled());
    json.writeFieldName("toxics");
    writeAll(proxy.toxics(), json);
    json.writeEndObject();
  }

  private static void writeAll(List<Toxic> toxics, JsonGenerator json) throws IOException {
    json.writeStartArray();
    for (Toxic toxic : toxics) {
      write(toxic, json);
    }
    json.writeEndArray();
  }

  private static void write(Toxic toxic, JsonGenerator json) throws IOException {
    json.writeStartObject();
    json.writeObjectFieldStart("attributes");
    for (Map.Entry<String, Long> attribute : toxic.attributes().values().entrySet()) {
      json.writeNumberField(attribute.getKey(), attribute.getValue());
    }
    for (Map.Entry<String, String> attribute : toxic.attributes().strings().entrySet()) {
      json.writeStringField(attribute.getKey(), attribute.getValue());
    }
    json.writeEndObject();
    json.writeStringField("name", toxic.name());
    json.writeStringField("type", toxic.type().word());
    json.writeStringField("stream", toxic.stream());
    json.writeFieldName("toxicity");
    json.writeNumber(shortest(toxic.toxicity()));
    json.writeEndObject();
  }

  /// Formats a float as Go does: `1` rather than `1.0`, and `0.3` without rounding noise.
  private static String shortest(float number) {
    return new BigDecimal(Float.toString(number)).stripTrailingZeros().toPlainString();
  }
}
