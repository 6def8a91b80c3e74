package dev.labrys.history.record;

import java.util.Locale;

/// Something that a node uses, and may leak.
public enum Resource {
  /// The resident bytes of its processes.
  MEMORY,
  /// The open files and sockets of its processes.
  DESCRIPTORS,
  /// The bytes in its data folder.
  DISK;

  /// Formats an amount, such as `12 MiB of memory`.
  public String describe(long amount) {
    return this == DESCRIPTORS
        ? amount + " descriptors"
        : "%d MiB of %s".formatted(amount >> 20, name().toLowerCase(Locale.ROOT));
  }
}
