package dev.labrys.harness.systemfile;

import java.nio.file.Path;

/// The bundled files of a known bug; see `docs/findings/folders.md`.
///
/// @param data the text of its `bug.yaml`
/// @param hasFix whether it has a fix and a probe
public record BugFolder(String system, String name, String data, boolean hasFix) {
  /// Returns the path of its report in the checkout.
  public String report() {
    return "docs/findings/%s/%s.md".formatted(system, name);
  }

  /// Returns the path of this folder in a checkout.
  public Path path() {
    return Path.of("systems", system, "bugs", name);
  }
}
