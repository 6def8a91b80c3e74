package dev.labrys.tools.bench;

import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.harness.engine.spec.ReleaseBug;
import dev.labrys.harness.search.campaign.Triage;
import dev.labrys.harness.systemfile.BugFolder;
import dev.labrys.harness.systemfile.EnabledFixes;
import dev.labrys.harness.systemfile.Systems;
import dev.labrys.history.record.RunEvents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A real bug, and the configuration of a system that has it.
///
/// @param isOurs whether we found it without knowing of a report
/// @param symptoms those by which it is recognized in an old release; empty if it has a probe
/// @param isTraced whether a run with these symptoms has been traced to this bug
/// @param logged a text that shows its faulty condition in the log of an old release
record BugCase(
    String system,
    String name,
    Settings settings,
    boolean isOurs,
    List<KnownFinding> symptoms,
    boolean isTraced,
    Optional<String> logged) {

  /// Returns a case for each bug with a patch, and for each entry of the file of old releases.
  static List<BugCase> all(Path releases) throws IOException {
    return Stream.concat(
            Systems.all().stream()
                .flatMap(system -> system.bugs().stream())
                .filter(BugFolder::hasFix)
                .map(BugCase::patched),
            ReleaseBug.parseAll(Files.readString(releases)).stream().map(BugCase::release))
        .toList();
  }

  private static BugCase patched(BugFolder bug) {
    YamlFields data = YamlFields.of(YamlReader.read(bug.data()));
    String foundBy = YamlFields.text(data.required("found-by"));
    return new BugCase(
        bug.system(),
        bug.name(),
        Settings.NONE
            .with(EnabledFixes.SETTING, EnabledFixes.ALL_BUT + bug.name())
            .with(
                Systems.named(bug.system()).resolve(Settings.NONE).has("library")
                    ? "library"
                    : "version",
                data.items("versions", YamlFields::text).getLast()),
        !foundBy.equals("report"),
        List.of(),
        true,
        Optional.empty());
  }

  private static BugCase release(ReleaseBug bug) {
    return new BugCase(
        bug.system(),
        bug.name(),
        // Not all old releases of the Java servers have published sources.
        Systems.named(bug.system()).isPatchable() && !bug.settings().has("version")
            ? bug.settings().with(EnabledFixes.SETTING, EnabledFixes.ALL)
            : bug.settings(),
        false,
        bug.symptoms(),
        bug.isTraced(),
        bug.logged());
  }

  String id() {
    return system + "/" + name;
  }

  boolean hasProbe() {
    return symptoms.isEmpty();
  }

  ClusterPlan cluster() {
    return new ClusterPlan(system, Deployment.SIMULATION, 3, settings);
  }

  /// Returns the cluster whose runs this case can share with others.
  ClusterPlan sharedCluster() {
    return hasProbe()
        ? cluster().with(3, settings.with(EnabledFixes.SETTING, EnabledFixes.WATCHED))
        : cluster();
  }

  /// Returns whether a violation is attributed to this bug or, without a probe, has its symptoms.
  ///
  /// @param reachedNanos when the run first showed the faulty condition
  boolean matches(
      Violation violation, Triage.Attribution attribution, RunEvents events, long reachedNanos) {
    return hasProbe()
        ? attribution.cause().equals(Optional.of(name))
        : (logged.isEmpty() || reachedNanos <= violation.timeNanos())
            && new KnownFindings(system, symptoms).match(violation, events).isPresent();
  }
}
