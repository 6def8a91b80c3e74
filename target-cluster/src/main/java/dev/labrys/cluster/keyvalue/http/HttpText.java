package dev.labrys.cluster.keyvalue.http;

import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.keyvalue.line.LineConnection;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.StringNode;

/// A part of a request or a reply, with placeholders such as `{key}`, `{/kvs/0/value|from-base64}`
/// and `{header.etag}`. All other braces are text, so JSON needs no escapes.
record HttpText(String text) {
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\{([\\w/][\\w./~-]*)((?:\\|[\\w-]+)*)}");
  private static final List<String> FILTERS = List.of("json", "base64", "from-base64", "url");
  private static final ObjectMapper JSON = JsonMapper.shared();

  /// Provides the values of placeholders.
  @FunctionalInterface
  interface Values {
    /// Returns the value of a placeholder.
    ///
    /// @throws IOException if there is no such value
    JsonNode get(String name) throws IOException;
  }

  /// Parses a text, and checks its placeholders.
  ///
  /// @param names the placeholders that may be used. One that ends with `*` is a prefix
  static HttpText parse(Yaml yaml, Collection<String> names) {
    HttpText parsed = new HttpText(YamlFields.text(yaml));
    for (MatchResult found : PLACEHOLDER.matcher(parsed.text).results().toList()) {
      String name = found.group(1);
      if (names.stream()
          .noneMatch(each ->
              each.endsWith("*") ? name.startsWith(each.replace("*", "")) : name.equals(each))) {
        throw yaml.error(
            "unknown placeholder {%s}; available: {%s}"
                .formatted(name, String.join("}, {", new TreeSet<>(names))));
      }
      if (!FILTERS.containsAll(filters(found))) {
        throw yaml.error("unknown filter in %s; available: %s".formatted(found.group(), FILTERS));
      }
    }
    return parsed;
  }

  private static List<String> filters(MatchResult placeholder) {
    return Stream.of(placeholder.group(2).split("\\|", -1)).skip(1).toList();
  }

  /// Parses JSON; a missing node if it is malformed.
  static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (JacksonException _) {
      return MissingNode.getInstance();
    }
  }

  boolean has(String name) {
    return PLACEHOLDER.matcher(text).results().anyMatch(found -> found.group(1).equals(name));
  }

  String fill(Values values) throws IOException {
    return fill(values, UnaryOperator.identity());
  }

  /// Fills in the target of a request. Values are percent-encoded, except for their slashes.
  String fillTarget(Values values) throws IOException {
    return fill(values, value -> urlEncode(value).replace("%2F", "/"));
  }

  private String fill(Values values, UnaryOperator<String> escape) throws IOException {
    StringBuilder filled = new StringBuilder();
    Matcher placeholder = PLACEHOLDER.matcher(text);
    while (placeholder.find()) {
      JsonNode value = values.get(placeholder.group(1));
      List<String> filters = filters(placeholder);
      for (String filter : filters) {
        value = StringNode.valueOf(apply(filter, value));
      }
      String result = filters.contains("url") ? plain(value) : escape.apply(plain(value));
      placeholder.appendReplacement(filled, Matcher.quoteReplacement(result));
    }
    return placeholder.appendTail(filled).toString();
  }

  private static String apply(String filter, JsonNode value) throws IOException {
    return switch (filter) {
      case "json" -> value.toString();
      case "url" -> urlEncode(plain(value));
      case "base64" ->
          Base64.getEncoder().encodeToString(plain(value).getBytes(StandardCharsets.UTF_8));
      default -> decodeBase64(plain(value));
    };
  }

  private static String decodeBase64(String encoded) throws IOException {
    try {
      return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw new IOException("'%s' is not Base64".formatted(LineConnection.truncate(encoded)), e);
    }
  }

  private static String urlEncode(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private static String plain(JsonNode value) {
    return value.isString() ? value.asString() : value.toString();
  }
}
