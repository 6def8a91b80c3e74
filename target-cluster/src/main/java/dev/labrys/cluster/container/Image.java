package dev.labrys.cluster.container;

import java.nio.file.Path;

/// A container image.
///
/// @param name the image name. It is pulled if missing, unless it starts with `localhost/`
/// @param data the folder in the container that holds persistent data
public record Image(String name, Path data) {
  private static final String LOCAL = "localhost/";
  private static final Path DATA = Path.of("/data");

  public Image {
    if (name.isBlank()) {
      throw new IllegalArgumentException("image name must not be blank");
    }
    if (!data.isAbsolute()) {
      throw new IllegalArgumentException("data directory must be absolute: " + data);
    }
  }

  /// Returns the image called `name`, with its data in `/data`.
  public static Image of(String name) {
    return new Image(name, DATA);
  }

  /// Returns whether `text` is a valid name.
  public static boolean isName(String text) {
    return text.matches("[a-z0-9][A-Za-z0-9._/:@-]*");
  }

  /// Returns whether the image is local only and never pulled.
  boolean isLocal() {
    return name.startsWith(LOCAL);
  }
}
