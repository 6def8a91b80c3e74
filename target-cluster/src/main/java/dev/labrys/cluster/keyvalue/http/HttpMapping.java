package dev.labrys.cluster.keyvalue.http;

import dev.labrys.cluster.SupportedOperations;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The field `http` of a system file: the HTTP request for each request of the line protocol, and
/// the rules that turn responses into replies. [HttpTranslator] follows it.
public final class HttpMapping {
  public static final HttpMapping NONE = new HttpMapping(Map.of(), Map.of());

  static final String GET = "get";
  static final String CAS = "cas";

  /// The entry for a compare-and-set that expects no value.
  static final String CREATE = "create";

  static final String VERSION = "version";

  /// A number that differs in each request.
  static final String UNIQUE = "unique";

  static final List<String> LOGIN = List.of("user", "password", "basic-auth");

  private static final String REQUEST = "request";
  private static final String BODY = "body";
  private static final String HEADERS = "headers";
  private static final String REPLIES = "replies";
  private static final Pattern REQUEST_LINE = Pattern.compile("[A-Z]+ /\\S*");
  private static final Pattern CONDITION = Pattern.compile("([\\dx]{3})(?: +(.+))?");
  private static final Pattern REPLY = Pattern.compile("(ok|fail|unknown)( .*)?");
  private static final List<String> RESPONSE = List.of(BODY, "/*", "header.*", "match");

  private final Map<String, HttpText> headers;
  private final Map<String, Call> calls;

  /// An entry.
  ///
  /// @param request the method and the target
  /// @param version extracts the version of the key from the response to a `get`
  record Call(
      HttpText request,
      Optional<HttpText> body,
      Map<String, HttpText> headers,
      List<Rule> rules,
      Optional<HttpText> version) {

    boolean uses(String placeholder) {
      return Stream.of(Stream.of(request), body.stream(), headers.values().stream())
          .flatMap(texts -> texts)
          .anyMatch(text -> text.has(placeholder));
    }
  }

  /// Turns the responses that it matches into a reply.
  ///
  /// @param condition as it is written, for messages
  record Rule(String condition, Pattern status, Optional<Pattern> body, HttpText reply) {}

  private HttpMapping(Map<String, HttpText> headers, Map<String, Call> calls) {
    this.headers = headers;
    this.calls = calls;
  }

  /// Parses the value of the field.
  ///
  /// @param settings the names of the system's settings, which are placeholders
  public static HttpMapping parse(Yaml yaml, Collection<String> settings) {
    YamlFields all = YamlFields.of(yaml);
    if (all.fields().isEmpty()) {
      return NONE;
    }
    Map<String, HttpText> headers = headers(all, settings);
    List<Rule> shared = rules(all, List.of());
    Map<String, Call> calls = new LinkedHashMap<>();
    all.fields()
        .forEach((name, entry) -> {
          if (!name.equals(HEADERS) && !name.equals(REPLIES)) {
            calls.put(name, call(name, entry, settings, shared));
          }
        });
    HttpMapping mapping = new HttpMapping(headers, calls);
    if (mapping.comparesVersions()
        && (mapping.call(GET).flatMap(Call::version).isEmpty() || !calls.containsKey(CREATE))) {
      throw all.required(CAS)
          .error("a 'cas' with {version} requires 'version' in 'get', and an entry 'create'");
    }
    return mapping;
  }

  private static Call call(String name, Yaml yaml, Collection<String> settings, List<Rule> shared) {
    YamlFields fields =
        YamlFields.of(
            yaml,
            name.equals(GET)
                ? Set.of(REQUEST, BODY, HEADERS, REPLIES, VERSION)
                : Set.of(REQUEST, BODY, HEADERS, REPLIES));
    List<String> names = concat(concat(settings, List.of(UNIQUE)), parameters(name));
    Yaml request = fields.required(REQUEST);
    if (!REQUEST_LINE.matcher(YamlFields.text(request)).matches()) {
      throw request.error("expected a method and a path, such as 'GET /kv/{key}'");
    }
    List<Rule> rules = concat(rules(fields, names), shared);
    if (rules.stream().noneMatch(rule -> rule.reply().text().startsWith("ok"))) {
      throw yaml.error(
          "'%s' needs a rule that replies 'ok', such as 'replies: {200: ok}'".formatted(name));
    }
    return new Call(
        HttpText.parse(request, names),
        fields.optional(BODY, text -> HttpText.parse(text, names)),
        headers(fields, names),
        rules,
        fields.optional(VERSION, text -> HttpText.parse(text, RESPONSE)));
  }

  /// Returns the placeholders for the words of a request, in their order, and then for others.
  static List<String> parameters(String name) {
    return switch (name) {
      case GET, "local-get" -> List.of("key");
      case "put" -> List.of("key", "value");
      case CAS, CREATE -> List.of("key", "old", "value", VERSION);
      default ->
          name.contains(".") ? List.of("key", "input", "input/*") : List.of("argument", "rest");
    };
  }

  private static Map<String, HttpText> headers(YamlFields parent, Collection<String> names) {
    return parent.map(HEADERS, text -> HttpText.parse(text, concat(names, LOGIN)));
  }

  private static List<Rule> rules(YamlFields parent, List<String> names) {
    List<Rule> rules = new ArrayList<>();
    parent
        .map(REPLIES, yaml -> yaml)
        .forEach((text, reply) -> {
          Matcher condition = CONDITION.matcher(text);
          if (!condition.matches()) {
            throw reply.error(
                "expected a status such as 200 or 5xx, and optionally a regular expression for the body, not '%s'"
                    .formatted(text));
          }
          if (!REPLY.matcher(YamlFields.text(reply)).matches()) {
            throw reply.error("expected a reply that begins with 'ok', 'fail' or 'unknown'");
          }
          rules.add(
              new Rule(
                  text,
                  Pattern.compile(condition.group(1).replace('x', '.')),
                  Optional.ofNullable(condition.group(2))
                      .map(regex ->
                          YamlFields.parse(new Yaml.Scalar(reply.line(), regex), Pattern::compile)),
                  HttpText.parse(reply, concat(names, RESPONSE))));
        });
    return rules;
  }

  private static <T> List<T> concat(Collection<T> first, Collection<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /// Returns whether any request is mapped.
  public boolean hasRequests() {
    return !calls.isEmpty();
  }

  /// Returns the [operations][dev.labrys.cluster.SupportedOperations#of] that are mapped.
  public List<String> operations() {
    return calls.keySet().stream()
        .filter(name -> name.equals(GET) || name.contains("."))
        .map(name ->
            name.equals(GET)
                ? SupportedOperations.KEY_VALUE_NAME
                : name.substring(0, name.indexOf('.')))
        .distinct()
        .toList();
  }

  Stream<Rule> rules() {
    return calls.values().stream().flatMap(call -> call.rules().stream());
  }

  Map<String, HttpText> headers() {
    return headers;
  }

  Optional<Call> call(String name) {
    return Optional.ofNullable(calls.get(name));
  }

  boolean comparesVersions() {
    return call(CAS).filter(cas -> cas.uses(VERSION)).isPresent();
  }
}
