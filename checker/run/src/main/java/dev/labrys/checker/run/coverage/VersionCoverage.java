package dev.labrys.checker.run.coverage;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import java.util.List;
import java.util.stream.Collectors;

/// Says which node ran which version when. A run that was meant to change one, and did not, is
/// vacuous.
public final class VersionCoverage {
  /// The faults that change a version. One that was never drawn has no effects on record.
  private static final List<String> REQUESTS = List.of("upgrade", "downgrade");

  private VersionCoverage() {}

  public static List<CheckResult> check(RunEvents events) {
    List<Timed<Entry.VersionStarted>> starts = events.all(Entry.VersionStarted.class);
    if (starts.isEmpty()) {
      return List.of();
    }
    String initial = starts.getFirst().entry().version();
    // The first entry of each node has the initial version.
    String changes =
        starts.stream()
            .skip(events.setup().nodes().size())
            .map(start ->
                "%s changed to %s at %s"
                    .formatted(
                        start.entry().node(),
                        start.entry().version(),
                        Timed.seconds(start.nanos())))
            .collect(Collectors.joining(", "));
    boolean isUntested =
        changes.isEmpty()
            && REQUESTS.stream().anyMatch(events.setup().requestedFaults()::containsKey);
    return List.of(
        new CheckResult.StatusOnly(
            "versions",
            isUntested ? Status.VACUOUS : Status.VALID,
            "no node changed its version",
            changes.isEmpty()
                ? "all nodes ran only " + initial
                : "all nodes began with %s; %s".formatted(initial, changes)));
  }
}
