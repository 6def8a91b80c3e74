package dev.labrys.harness.systemfile;

import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.config.Doc;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.systemfile.artifacts.BuildCommands;
import dev.labrys.harness.systemfile.settings.DeclaredSettings;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The field `library` of a system file. The setting of the same name selects a release or a
/// working tree of it.
record Library(
    @Doc("Its name in its package registry.") String name,
    @Doc(key = "versions", value = "The minor versions that may be selected: `[\"3.6\", \"3.7\"]`.")
        List<String> minorVersions,
    DeclaredSettings settings) {
  static final String SETTING = "library";

  /// The placeholder for [#version].
  static final String VERSION = "library-version";

  private static final Pattern RELEASE = Pattern.compile("v?((\\d+\\.\\d+)([.-][\\w.-]+)?)");

  Library {
    InvalidInputException.require(
        settings.defaults().has(SETTING),
        "declare the default version as 'library' under 'settings'");
  }

  String defaultVersion() {
    return settings.defaults().text(SETTING);
  }

  static boolean isRelease(Map<String, List<String>> values) {
    return RELEASE.matcher(selected(values)).matches();
  }

  private static String selected(Map<String, List<String>> values) {
    return values.getOrDefault(SETTING, List.of("")).getFirst();
  }

  /// Returns the selected release, or the default one for a working tree.
  ///
  /// @throws InvalidInputException if the setting is neither a supported or newer release nor a
  ///   directory
  String version(Map<String, List<String>> values) {
    String selected = selected(values);
    Matcher release = RELEASE.matcher(selected);
    // Given only a minor version, a build tool would choose the patch, which must be on record.
    if (release.matches()
        && (release.group(3) != null || minorVersions.contains(defaultVersion()))
        && (minorVersions.contains(release.group(2)) || isNewer(release.group(2)))) {
      return release.group(1);
    }
    if (selected.startsWith("/") && Files.isDirectory(Path.of(selected))) {
      return defaultVersion();
    }
    throw new InvalidInputException(
        "library=%s: expected a version %s.x of %s, or a directory with its source"
            .formatted(selected, String.join(".x or ", minorVersions), name));
  }

  /// Like [#version], but without validation.
  String releaseOrDefault(String selected) {
    Matcher release = RELEASE.matcher(selected);
    return release.matches() ? release.group(1) : defaultVersion();
  }

  /// Returns a warning if the selected release is newer than those that the adapter was tested
  /// with.
  Optional<String> warning(Map<String, List<String>> values) {
    return Optional.of(RELEASE.matcher(selected(values)))
        .filter(release -> release.matches() && isNewer(release.group(2)))
        .map(release ->
            "the adapter was tested with %s %s, not %s; if the library's contract has changed, a finding may be the adapter's fault"
                .formatted(name, String.join(" and ", minorVersions), release.group(1)));
  }

  private boolean isNewer(String minorVersion) {
    return minorVersions.stream()
        .map(Version::parse)
        .allMatch(known -> known.compareTo(Version.parse(minorVersion)) < 0);
  }

  /// Returns the selected release, or the revision of the working tree.
  String describe(Map<String, List<String>> values, UnaryOperator<String> revisions) {
    String version = version(values);
    return isRelease(values) ? version : revisions.apply(selected(values));
  }

  static String revision(String directory) {
    try {
      // This fails if the directory merely lies within some other checkout.
      BuildCommands.run(
          "git",
          List.of("git", "-c", "core.fsmonitor=false", "ls-files", "--error-unmatch", "."),
          Path.of(directory));
      List<String> command =
          List.of("git", "-c", "core.fsmonitor=false", "describe", "--tags", "--always", "--dirty");
      return "working tree at " + BuildCommands.run("git", command, Path.of(directory));
    } catch (IOException | SystemMissingException _) {
      return "working tree";
    }
  }
}
