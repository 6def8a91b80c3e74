package dev.labrys.cluster.running;

import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlReader;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/// A part of the JSON that `kubectl` prints. Missing fields are empty.
record KubernetesObject(Yaml value) {
  static final KubernetesObject MISSING = new KubernetesObject(new Yaml.Scalar(0, ""));

  /// Parses the output of `kubectl get`: warnings, followed by a list, one object or nothing.
  static List<KubernetesObject> parse(String output) throws IOException {
    int start = ("\n" + output).indexOf("\n{");
    if (start < 0) {
      return List.of();
    }
    try {
      KubernetesObject root =
          new KubernetesObject(
              YamlReader.read(output.substring(start, output.lastIndexOf('}') + 1)));
      return root.text("kind").equals("List") ? root.items("items") : List.of(root);
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IOException("unexpected output from kubectl: " + e.getMessage(), e);
    }
  }

  KubernetesObject at(String... path) {
    Yaml current = value;
    for (String field : path) {
      current =
          current instanceof Yaml.Mapping(int _, Map<String, Yaml> fields)
              ? fields.getOrDefault(field, MISSING.value)
              : MISSING.value;
    }
    return new KubernetesObject(current);
  }

  boolean has(String... path) {
    return !at(path).equals(MISSING);
  }

  String text(String... path) {
    return at(path).value instanceof Yaml.Scalar(int _, String text) ? text : "";
  }

  boolean isTrue(String... path) {
    return text(path).equals("true");
  }

  int number() {
    return text().matches("\\d{1,9}") ? Integer.parseInt(text()) : 0;
  }

  List<KubernetesObject> items(String... path) {
    return at(path).value instanceof Yaml.Sequence(int _, List<Yaml> items)
        ? items.stream().map(KubernetesObject::new).toList()
        : List.of();
  }

  /// Returns the item of this list that has the given name.
  KubernetesObject named(String name) {
    return items().stream()
        .filter(item -> item.text("name").equals(name))
        .findAny()
        .orElse(MISSING);
  }
}
