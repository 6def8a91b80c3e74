package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.harness.systemfile.settings.DeclaredSettings;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The field `election-timeout` of a system file.
record ElectionTimeout(int factor, Template duration) {
  private static final Pattern PRODUCT = Pattern.compile("([1-9]\\d{0,3}) ?\\* ?(.+)");

  static ElectionTimeout parse(Yaml yaml, DeclaredSettings settings) {
    Matcher product = PRODUCT.matcher(YamlFields.text(yaml));
    Template duration =
        Template.parse(
            product.matches() ? new Yaml.Scalar(yaml.line(), product.group(2)) : yaml,
            Set.copyOf(settings.names()));
    Duration _ =
        YamlFields.duration(
            new Yaml.Scalar(yaml.line(), duration.text(Template.values(settings.defaults()))));
    return new ElectionTimeout(
        product.matches() ? Integer.parseInt(product.group(1)) : 1, duration);
  }

  Duration with(Settings settings) {
    return Duration.ofNanos(Durations.parse(duration.text(Template.values(settings))))
        .multipliedBy(factor);
  }
}
