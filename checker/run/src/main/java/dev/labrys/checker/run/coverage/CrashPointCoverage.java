package dev.labrys.checker.run.coverage;

import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunEvents;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The distinct file operations that simulated servers have performed, and those after which one
/// has crashed.
public record CrashPointCoverage(List<String> seen, List<String> killed, List<String> poweredOff) {
  public static final CrashPointCoverage NONE =
      new CrashPointCoverage(List.of(), List.of(), List.of());

  public static CrashPointCoverage of(RunEvents events) {
    Map<Boolean, List<String>> tried =
        events.entries(Entry.CrashedAfter.class).stream()
            .filter(crash -> !crash.point().isEmpty())
            .collect(
                Collectors.partitioningBy(
                    Entry.CrashedAfter::isPowerLoss,
                    Collectors.mapping(Entry.CrashedAfter::point, Collectors.toList())));
    return NONE.plus(
        new CrashPointCoverage(
            events.entries(Entry.CrashPointsSeen.class).stream()
                .flatMap(seen -> seen.points().stream())
                .toList(),
            tried.getOrDefault(false, List.of()),
            tried.getOrDefault(true, List.of())));
  }

  public CrashPointCoverage plus(CrashPointCoverage other) {
    return new CrashPointCoverage(
        union(seen, other.seen), union(killed, other.killed), union(poweredOff, other.poweredOff));
  }

  /// Returns the number of crash points that were tried with a kill or a power loss.
  public int tried() {
    return union(killed, poweredOff).size();
  }

  private static List<String> union(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().sorted().toList();
  }
}
