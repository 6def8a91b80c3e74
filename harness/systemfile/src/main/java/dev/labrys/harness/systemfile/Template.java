package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A command line or value with placeholders such as `{id}`.
record Template(List<String> words) {
  private static final Pattern PLACEHOLDER =
      Pattern.compile("(?<!\\\\[pP])\\{([A-Za-z][\\w-]*)\\}");
  private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|'[^']*'|[^\\s\"'])+");
  private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"|'([^']*)'");

  Template {
    words = List.copyOf(words);
  }

  /// Parses a command, given as a YAML sequence or as space-separated words. Words that contain
  /// spaces must be quoted. No shell is involved.
  ///
  /// @param known the names of the placeholders
  static Template parse(Yaml yaml, Set<String> known) {
    List<String> words = new ArrayList<>();
    switch (yaml) {
      case Yaml.Scalar(int _, String text) ->
          words.addAll(text.isBlank() ? List.of() : YamlFields.parse(yaml, Template::split));
      case Yaml.Sequence(int _, List<Yaml> items) ->
          items.forEach(item -> words.add(YamlFields.text(item)));
      case Yaml.Mapping _ -> throw yaml.error("expected a command; quote it if it begins with {");
    }
    if (words.isEmpty()) {
      throw yaml.error("the command is empty");
    }
    for (String word : words) {
      Matcher placeholder = PLACEHOLDER.matcher(word);
      while (placeholder.find()) {
        if (!known.contains(placeholder.group(1))) {
          throw yaml.error(
              "unknown placeholder %s; available: {%s}"
                  .formatted(placeholder.group(), String.join("}, {", new TreeSet<>(known))));
        }
      }
    }
    return new Template(words);
  }

  /// Splits `text` at spaces outside quotes.
  static List<String> split(String text) {
    if (!WORD.matcher(text).replaceAll("").isBlank()) {
      throw new InvalidInputException("unterminated quote");
    }
    return WORD.matcher(text).results().map(word -> unquoted(word.group())).toList();
  }

  /// Substitutes the known placeholders in text that has other uses for braces, such as `${HOME}`.
  static String fillText(String text, Map<String, List<String>> values) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(found -> {
          List<String> value = values.get(found.group(1));
          boolean isKept = value == null || text.startsWith("$", found.start() - 1);
          return Matcher.quoteReplacement(isKept ? found.group() : String.join(",", value));
        });
  }

  /// Returns this template without the words that have any of the `placeholders`.
  Template without(List<String> placeholders) {
    return new Template(
        words.stream()
            .filter(word -> placeholders.stream().noneMatch(new Template(List.of(word))::has))
            .toList());
  }

  private static String unquoted(String word) {
    return QUOTED
        .matcher(word)
        .replaceAll(quoted ->
            Matcher.quoteReplacement(quoted.group(1) == null ? quoted.group(2) : quoted.group(1)));
  }

  List<String> placeholders() {
    return words.stream()
        .flatMap(word -> PLACEHOLDER.matcher(word).results())
        .map(found -> found.group(1))
        .toList();
  }

  boolean has(String placeholder) {
    return words.stream().anyMatch(word -> word.contains("{" + placeholder + "}"));
  }

  /// Substitutes the placeholders. A multi-valued placeholder expands to several words if it is a
  /// whole word, and to a comma-separated list otherwise.
  List<String> fill(Map<String, List<String>> values) {
    List<String> filled = new ArrayList<>();
    for (String word : words) {
      Matcher whole = PLACEHOLDER.matcher(word);
      if (whole.matches()) {
        filled.addAll(values.getOrDefault(whole.group(1), List.of()));
      } else {
        filled.add(
            PLACEHOLDER
                .matcher(word)
                .replaceAll(found ->
                    Matcher.quoteReplacement(
                        String.join(",", values.getOrDefault(found.group(1), List.of())))));
      }
    }
    return filled;
  }

  /// Substitutes the placeholders and joins the words with spaces.
  String text(Map<String, List<String>> values) {
    return String.join(" ", fill(values));
  }

  /// Adds the placeholders of an address and of its parts.
  static void put(Map<String, List<String>> values, String name, Address address) {
    values.put(name, List.of(address.toString()));
    values.put(name + "-host", List.of(address.host()));
    values.put(name + "-port", List.of(Integer.toString(address.port())));
  }

  /// Returns the placeholders of `settings`.
  static Map<String, List<String>> values(Settings settings) {
    Map<String, List<String>> values = new HashMap<>();
    settings.values().forEach((name, value) -> values.put(name, List.of(value)));
    return values;
  }
}
