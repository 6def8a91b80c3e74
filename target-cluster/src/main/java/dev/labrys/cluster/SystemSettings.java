package dev.labrys.cluster;

import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.history.PublicApi;

/// What the program and the clients of a real cluster are configured with.
///
/// @param options the settings of the system
/// @param image the base image of containers; empty for the system's default
/// @param keyPrefix the prefix of all keys that clients use; empty if the cluster holds no other
///   data
/// @param credentials how clients connect and authenticate

@PublicApi
public record SystemSettings(
    Deployment deployment,
    Settings options,
    String image,
    String keyPrefix,
    Credentials credentials,
    UserExtensions extensions) {
  /// Returns the default settings.
  public static SystemSettings of(Deployment deployment) {
    return new SystemSettings(
        deployment, Settings.NONE, "", "", Credentials.NONE, UserExtensions.NONE);
  }

  public SystemSettings with(Settings other) {
    return new SystemSettings(deployment, other, image, keyPrefix, credentials, extensions);
  }

  /// Returns a copy for clients with this key prefix and these credentials.
  public SystemSettings forClients(String prefix, Credentials own) {
    return new SystemSettings(deployment, options, image, prefix, own, extensions);
  }
}
