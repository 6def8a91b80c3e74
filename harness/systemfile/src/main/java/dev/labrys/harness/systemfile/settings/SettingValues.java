package dev.labrys.harness.systemfile.settings;

import dev.labrys.cluster.Settings;
import dev.labrys.cluster.VariedSetting;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import java.util.ArrayList;
import java.util.List;

/// Some values for each of some settings: those to draw from, or those that a condition permits.
public record SettingValues(List<VariedSetting> all) {
  /// Parses a mapping from settings to a value or a list of values.
  public static SettingValues parse(Yaml yaml, DeclaredSettings settings) {
    List<VariedSetting> all = new ArrayList<>();
    YamlFields.of(yaml)
        .fields()
        .forEach((name, value) -> {
          List<Yaml> items = value instanceof Yaml.Sequence list ? list.items() : List.of(value);
          if (items.isEmpty()) {
            throw value.error("expected at least one value");
          }
          all.add(
              new VariedSetting(
                  name, items.stream().map(item -> settings.parseValue(name, item)).toList()));
        });
    return new SettingValues(List.copyOf(all));
  }

  /// Returns whether each of these settings has one of its values in `actual`.
  public boolean include(Settings actual) {
    return all.stream().allMatch(each -> each.values().contains(actual.text(each.name())));
  }
}
