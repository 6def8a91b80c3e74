package dev.labrys.checker.run.liveness;

import dev.labrys.history.record.Entry;
import dev.labrys.history.record.Resource;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.Timed;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A change for the worse that breaks no rule, but that a reader should know about.
///
/// @param subject what has changed, by which the trends of many runs are grouped
public record DegradationTrend(String subject, String remark) {
  private static final int MIN_SAMPLES = 10;
  private static final int PARTS = 4;
  private static final int SLOWDOWN = 10;
  private static final long MIN_SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /// The time in which a new process fills its heap and its caches.
  private static final long WARM_UP_NANOS = TimeUnit.MINUTES.toNanos(1);

  private record Sample(long nanos, long amount) {}

  /// Returns at most one trend for each subject.
  public static List<DegradationTrend> of(RunRecord record) {
    Collection<List<Timed<Entry.ResourcesUsed>>> processes =
        record.events().all(Entry.ResourcesUsed.class).stream()
            .collect(
                Collectors.groupingBy(
                    sample -> sample.entry().process(), LinkedHashMap::new, Collectors.toList()))
            .values();
    Map<String, List<Timed<Entry.ResourcesUsed>>> firstProcesses = new HashMap<>();
    processes.forEach(samples -> firstProcesses.putIfAbsent(node(samples), samples));
    List<DegradationTrend> trends = new ArrayList<>(slowdown(record).stream().toList());
    for (Resource resource : Resource.values()) {
      processes.stream()
          .flatMap(samples ->
              growth(resource, samples, Objects.requireNonNull(firstProcesses.get(node(samples))))
                  .stream())
          .findFirst()
          .ifPresent(trends::add);
    }
    return trends;
  }

  private static String node(List<Timed<Entry.ResourcesUsed>> samples) {
    return samples.getFirst().entry().node();
  }

  private static List<Sample> series(Resource resource, List<Timed<Entry.ResourcesUsed>> samples) {
    long fromNanos = samples.getFirst().nanos() + (resource == Resource.MEMORY ? WARM_UP_NANOS : 0);
    return samples.stream()
        .filter(sample -> sample.nanos() >= fromNanos)
        .flatMap(sample ->
            Stream.ofNullable(sample.entry().amounts().get(resource))
                .map(amount -> new Sample(sample.nanos(), amount)))
        .toList();
  }

  /// Finds an amount that has doubled without leveling off. Minima ignore garbage that is collected
  /// later.
  ///
  /// @param firstProcess the samples of the node's first process. Their minimum is a lower bound
  ///   for the baseline, so that the warm-up after a restart is not reported as growth
  private static Optional<DegradationTrend> growth(
      Resource resource,
      List<Timed<Entry.ResourcesUsed>> samples,
      List<Timed<Entry.ResourcesUsed>> firstProcess) {
    List<Sample> series = series(resource, samples);
    if (series.size() < MIN_SAMPLES) {
      return Optional.empty();
    }
    List<Sample> lowest =
        IntStream.range(0, PARTS)
            .mapToObj(part ->
                Collections.min(
                    series.subList(
                        part * series.size() / PARTS, (part + 1) * series.size() / PARTS),
                    Comparator.comparingLong(Sample::amount)))
            .toList();
    long[] minima = lowest.stream().mapToLong(Sample::amount).toArray();
    long firstMinimum =
        series(resource, firstProcess).stream().mapToLong(Sample::amount).min().orElse(0);
    long baseline = Math.max(firstMinimum, minima[0]);
    long growth = minima[PARTS - 1] - baseline;
    long noise = resource == Resource.DESCRIPTORS ? 50 : 16 << 20;
    if (growth < Math.max(noise, baseline)
        || IntStream.range(1, PARTS)
            .anyMatch(part -> minima[part] - minima[part - 1] < growth / (2 * PARTS))) {
      return Optional.empty();
    }
    return Optional.of(
        new DegradationTrend(
            resource.name(),
            "%s grew steadily from %s at %s to %s at %s"
                .formatted(
                    node(samples),
                    resource.describe(lowest.getFirst().amount()),
                    Timed.seconds(lowest.getFirst().nanos()),
                    resource.describe(lowest.getLast().amount()),
                    Timed.seconds(lowest.getLast().nanos()))));
  }

  /// Compares the time before the first fault with the second half of the last window. Minima
  /// ignore a busy host and a cold start.
  private static Optional<DegradationTrend> slowdown(RunRecord record) {
    RunEvents events = record.events();
    long toNanos = events.loadEndNanos();
    long quietNanos = events.start(Entry.Phase.QUIET).orElse(toNanos);
    if (events.faults().isEmpty()
        || toNanos - quietNanos < events.setup().recoveryNanos()
        || new ClusterHealth(events)
            .windows(quietNanos, toNanos, events.setup().recoveryNanos()).stream()
                .noneMatch(HealthyWindow::isWhole)) {
      return Optional.empty();
    }
    OptionalLong before = minLatency(record, 0, events.faults().getFirst().startNanos());
    long after = minLatency(record, (quietNanos + toNanos) / 2, toNanos).orElse(0);
    if (before.isEmpty() || after < Math.max(MIN_SLOW_NANOS, SLOWDOWN * before.getAsLong())) {
      return Optional.empty();
    }
    return Optional.of(
        new DegradationTrend(
            "LATENCY",
            String.format(
                Locale.ROOT,
                "the service stayed slow: the fastest write took %.1f ms before the faults, and"
                    + " %.1f ms at the end",
                before.getAsLong() / 1e6,
                after / 1e6)));
  }

  private static OptionalLong minLatency(RunRecord record, long fromNanos, long toNanos) {
    return record.operations().stream()
        .filter(each ->
            record.history().changedState(each)
                && each.returnTime() >= fromNanos
                && each.returnTime() < toNanos)
        .mapToLong(each -> each.returnTime() - each.callTime())
        .min();
  }
}
