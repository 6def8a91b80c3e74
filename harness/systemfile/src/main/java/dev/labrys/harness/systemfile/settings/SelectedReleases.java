package dev.labrys.harness.systemfile.settings;

import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.InvalidInputException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The versions that the settings of a run select. Each is a release number, [#INSTALLED], a path
/// or an image.
public record SelectedReleases(Settings settings) {
  public static final String VERSION = "version";

  /// The version that selects the program on the `PATH`.
  public static final String INSTALLED = "installed";

  private static final String UPGRADE_TO = "upgrade-to";
  private static final String DOWNGRADE_TO = "downgrade-to";

  public static final Set<String> SETTINGS = Set.of(VERSION, UPGRADE_TO, DOWNGRADE_TO);

  /// Matches a complete release number. With a partial one, a package manager would choose the
  /// release, and the record would not show which. A suffix can't name a commit, as that of a Go
  /// pseudo-version does.
  private static final Pattern NUMBER =
      Pattern.compile("\\d+(\\.\\d+){2,3}(-(?i:alpha|beta|rc|preview)\\.?\\d{1,3})?");

  public SelectedReleases {
    if (settings.has(UPGRADE_TO) && settings.has(DOWNGRADE_TO)) {
      throw new InvalidInputException("a run has two versions: set 'upgrade-to' or 'downgrade-to'");
    }
  }

  /// Adds the settings that select versions.
  public static DeclaredSettings declare(DeclaredSettings own) {
    return own.with(
            setting(VERSION, INSTALLED, "A release number, 'installed', or the path of a binary"))
        .with(setting(UPGRADE_TO, "", "The version or image for the fault 'upgrade'"))
        .with(setting(DOWNGRADE_TO, "", "The version or image for the fault 'downgrade'"));
  }

  private static Setting setting(String name, String defaultValue, String description) {
    return new Setting(name, Setting.Type.VERSION, List.of(), defaultValue, false, description);
  }

  public static boolean isNumber(String version) {
    return NUMBER.matcher(version).matches();
  }

  /// Returns the first release number in `text`, or else all of it.
  public static String numberIn(String text) {
    return NUMBER.matcher(text).results().map(MatchResult::group).findFirst().orElse(text);
  }

  public Release initial() {
    return settings.has(DOWNGRADE_TO) ? Release.NEWER : Release.OLDER;
  }

  /// Returns the release to which nodes can change, if there is one.
  public Optional<Release> target() {
    return Optional.of(initial().other()).filter(other -> settings.has(settingOf(other)));
  }

  public List<Release> all() {
    return Stream.concat(Stream.of(initial()), target().stream()).toList();
  }

  public String settingOf(Release release) {
    if (release == initial()) {
      return VERSION;
    }
    return release == Release.NEWER ? UPGRADE_TO : DOWNGRADE_TO;
  }

  public String version(Release release) {
    return settings.text(settingOf(release));
  }

  /// Rejects release numbers in the wrong order, with which the wrong vendor's steps would be
  /// performed.
  public void requireOrder() {
    String older = version(Release.OLDER);
    String newer = version(Release.NEWER);
    if (isNumber(older) && isNumber(newer) && Arrays.compare(parts(older), parts(newer)) > 0) {
      throw new InvalidInputException(
          "%s is newer than %s: use '%s' instead, or select another 'version'"
              .formatted(older, newer, settings.has(UPGRADE_TO) ? DOWNGRADE_TO : UPGRADE_TO));
    }
  }

  private static BigInteger[] parts(String number) {
    return Stream.of(number.split("-", 2)[0].split("\\.", -1))
        .map(BigInteger::new)
        .toArray(BigInteger[]::new);
  }

  /// Returns the image of a release.
  ///
  /// @param image the initial image, which may contain `{version}`
  public String image(Release release, String image) {
    String version = version(release);
    String placeholder = "{" + VERSION + "}";
    if (release == initial() || (isNumber(version) && image.contains(placeholder))) {
      return image.replace(placeholder, version);
    }
    if (isNumber(version) || version.equals(INSTALLED)) {
      throw new InvalidInputException(
          "%s=%s: the nodes run an image, so name another image"
              .formatted(settingOf(release), version));
    }
    return ImageRecipe.resolve(version, Path.of(""));
  }
}
