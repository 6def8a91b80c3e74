package dev.labrys.cluster;

import dev.labrys.cluster.credentials.Credentials;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The settings of a [SystemUnderTest].
///
/// @param options system options, each as `KEY=VALUE`
/// @param image the base image of containers; empty for the system's default
/// @param keyPrefix the prefix of all keys that clients use; empty if the cluster holds no other
///   data
/// @param credentials how clients connect and authenticate
public record SystemSettings(
    Deployment deployment,
    List<String> options,
    String image,
    String keyPrefix,
    Credentials credentials) {
  public SystemSettings {
    options = List.copyOf(options);
  }

  /// Creates settings without credentials.
  public SystemSettings(
      Deployment deployment, List<String> options, String image, String keyPrefix) {
    this(deployment, options, image, keyPrefix, Credentials.NONE);
  }

  /// Returns the default settings.
  public static SystemSettings of(Deployment deployment) {
    return new SystemSettings(deployment, List.of(), "", "");
  }

  /// Returns the value of each key in settings of the form `KEY=VALUE`. The last one counts.
  public static Map<String, String> parse(Collection<String> options) {
    Map<String, String> values = new LinkedHashMap<>();
    for (String option : options) {
      String[] parts = option.split("=", 2);
      values.put(parts[0], parts[parts.length - 1]);
    }
    return values;
  }

  /// Returns the key of a setting of the form `KEY=VALUE`.
  public static String key(String option) {
    return option.split("=", 2)[0];
  }
}
