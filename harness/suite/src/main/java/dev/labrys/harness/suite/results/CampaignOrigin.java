package dev.labrys.harness.suite.results;

import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.host.ShellWords;
import dev.labrys.harness.engine.spec.ExperimentFile;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.search.campaign.RunId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// What determines the runs of a hunt, a suite or a test. Its shards must agree on this.
///
/// @param name that of the system, or of the suite
/// @param definition the version of the system if it is known, or the text of the suite and its
///   combinations
/// @param labrys the version of Labrys
/// @param arguments those of the command that affect what any run does
/// @param runs the requested number of runs
/// @param known the accepted findings, including those that have expired
public record CampaignOrigin(
    Kind kind,
    String name,
    String definition,
    String labrys,
    List<String> arguments,
    Optional<Long> seed,
    Optional<Long> runs,
    List<KnownFinding> known) {

  /// The command that has performed the runs.
  public enum Kind {
    HUNT,
    SUITE,
    /// A regression test, or the test of a fix.
    TEST;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public CampaignOrigin {
    // It becomes the name of a directory.
    if (kind == Kind.SUITE && !YamlFields.isName(name)) {
      throw new IllegalArgumentException("invalid name of a suite: " + name);
    }
  }

  /// Returns the origin of a suite or a test.
  public static CampaignOrigin of(
      Kind kind, String name, String definition, List<String> arguments, List<KnownFinding> known) {
    return new CampaignOrigin(
        kind,
        name,
        definition,
        ExperimentFile.Versions.ofLabrys(),
        arguments,
        Optional.empty(),
        Optional.empty(),
        known);
  }

  /// Returns what is tested, such as `hunt in etcd, seed 1`.
  public String title() {
    return switch (kind) {
      case HUNT -> "hunt in " + name + seed.map(number -> ", seed " + number).orElse("");
      case SUITE -> "suite " + name;
      case TEST -> "test of " + name;
    };
  }

  /// Returns the command that repeats one run of a hunt, and needs no saved file.
  Optional<String> repeat(RunId run) {
    String words =
        arguments.stream().map(word -> " " + ShellWords.quote(word)).collect(Collectors.joining());
    return seed.map(
        number -> "labrys hunt%s --seed %d --only %d".formatted(words, number, run.number()));
  }
}
