package dev.labrys.harness.explain;

import dev.labrys.checker.result.FailureBarrier;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.Judgment;
import dev.labrys.checker.run.audit.AuditCheck;
import dev.labrys.checker.run.consistency.LostWriteFinder;
import dev.labrys.checker.run.liveness.Availability;
import dev.labrys.checker.run.liveness.ClusterHealth;
import dev.labrys.checker.run.liveness.HealthyWindow;
import dev.labrys.cluster.NodeId;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.spec.AtomicFile;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.ExperimentFile;
import dev.labrys.harness.engine.spec.JsonFiles;
import dev.labrys.harness.engine.spec.SourcePaths;
import dev.labrys.harness.engine.store.ReplayCommands;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.explain.story.FaultSentences;
import dev.labrys.harness.explain.story.SourceLines;
import dev.labrys.harness.explain.story.ViolationStoryBuilder;
import dev.labrys.harness.report.RunPage;
import dev.labrys.harness.report.RunReport;
import dev.labrys.harness.report.Story;
import dev.labrys.harness.systemfile.EnabledFixes;
import dev.labrys.history.Interval;
import dev.labrys.history.Operation;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.NodePeriod;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.Resource;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.Timed;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Explains the result of a run, and writes its page and its `results.json`. Each part is isolated:
/// if one fails, the report says so, and still has the verdict.
public final class ReportWriter {
  private ReportWriter() {}

  /// Writes the report of a run that this process has performed. Its stories quote the source code
  /// of the system.
  ///
  /// @throws IOException if the experiment in `folder` can't be read
  public static RunReport write(RunFolder folder, RunResult result) throws IOException {
    return write(folder, result, true);
  }

  /// Replaces the report of a saved run. Such a run may name any path, so no source code is read.
  public static RunReport rewrite(RunFolder folder, RunResult result) throws IOException {
    return write(folder, result, false);
  }

  /// Returns the report of a run without modifying its folder.
  public static RunReport explain(RunFolder folder, RunResult result) throws IOException {
    RunRecord record = result.record();
    Judgment check = result.check();
    ExperimentFile stored = ExperimentFile.read(folder.experiment());
    Experiment experiment = folder.readExperiment();
    RunEvents events = record.events();
    List<String> failures = new ArrayList<>();
    RunReport judged =
        new RunReport(
            run(new ReplayCommands(experiment, folder), stored.cluster().systemName(), events),
            check.conclusion(),
            check.checkResults(),
            record.history().whole(),
            events.faults().stream()
                .map(fault -> fault(fault, record.setup().nodes().size(), failures))
                .toList(),
            present("the nodes", () -> nodes(folder, events), List.of(), failures),
            leaderTerms(events),
            present(
                "the outages",
                () -> availability(record),
                RunReport.Availability.UNMEASURED,
                failures),
            stalls(events),
            setup(stored, check),
            List.of(),
            new RunReport.Audit(
                events.start(Entry.Phase.FINAL_READS).orElse(RunReport.NEVER),
                present("the lost writes", () -> losses(record, check), List.of(), failures),
                AuditCheck.coversAllReplicas(record)));
    for (String failure : failures) {
      judged = judged.withRemark(failure);
    }
    List<Story> stories = new ArrayList<>();
    for (Violation violation : judged.violations()) {
      try {
        stories.add(
            ViolationStoryBuilder.of(judged, record, violation).withNodes(record.setup().nodes()));
      } catch (IOException | RuntimeException | StackOverflowError | OutOfMemoryError e) {
        stories.add(Story.of(violation).withNotes(List.of("The story could not be told: " + e)));
      }
    }
    // A report leads with the first story, which should not be that of a known finding.
    stories.sort(
        Comparator.comparing(story ->
            experiment.huntContext().known().match(story.violation(), events).isPresent()));
    return judged.withStories(stories);
  }

  /// Computes a part of the report that only presents the run. The verdict does not depend on it,
  /// and must survive its failure.
  private static <T> T present(String name, Supplier<T> part, T fallback, List<String> failures) {
    return FailureBarrier.call(
        part,
        failure -> {
          failures.add("%s could not be shown: %s".formatted(name, failure));
          return fallback;
        });
  }

  private static RunReport write(RunFolder folder, RunResult result, boolean isOwnRun)
      throws IOException {
    RunReport report = explain(folder, result);
    try {
      JsonFiles.write(folder.results(), ResultsFile.of(report));
      report = writePage(folder, report, isOwnRun);
    } catch (IOException | RuntimeException | StackOverflowError | OutOfMemoryError e) {
      // The verdict stands, whatever becomes of its presentation.
      report = report.withRemark("the report could not be saved: " + e);
    }
    return report;
  }

  private static RunReport writePage(RunFolder folder, RunReport judged, boolean isOwnRun)
      throws IOException {
    Experiment experiment = folder.readExperiment();
    List<Story> stories = new ArrayList<>(judged.stories());
    // Patches shift the lines of a working tree.
    boolean isPatched = experiment.cluster().settings().has(EnabledFixes.SETTING);
    if (isOwnRun && !isPatched && !stories.isEmpty() && !Files.exists(folder.sourceLines())) {
      JsonFiles.write(
          folder.sourceLines(),
          SourceLines.find(
              stories,
              SourcePaths.of(experiment.cluster().system(), experiment.cluster().settings())
                  .values()));
    }
    if (Files.exists(folder.sourceLines())) {
      stories.replaceAll(JsonFiles.read(folder.sourceLines(), SourceLines.class)::annotate);
    }
    if (Files.exists(folder.hints())) {
      RunFolder.Hints hints = JsonFiles.read(folder.hints(), RunFolder.Hints.class);
      stories.replaceAll(story ->
          story.violation().id().equals(hints.violation())
              ? story.withHints(hints.sentences())
              : story);
    }
    RunReport report = judged.withStories(stories);
    AtomicFile.write(folder.report(), out -> RunPage.write(report, out));
    return report;
  }

  private static List<RunReport.Loss> losses(RunRecord record, Judgment check) {
    return LostWriteFinder.of(record, check.checkResults()).entrySet().stream()
        .map(lost ->
            new RunReport.Loss(
                lost.getKey(), lost.getValue().stream().map(Operation::returnTime).toList()))
        .toList();
  }

  private static RunReport.Header run(ReplayCommands replay, String system, RunEvents events) {
    Experiment experiment = replay.experiment();
    RunFolder folder = replay.folder();
    String faults = String.join(", ", experiment.nemesis().plan().faultsByName().keySet());
    return new RunReport.Header(
        folder.name(),
        Instant.ofEpochMilli(events.origin().wallMillis()),
        system,
        experiment.cluster().deploymentText(),
        experiment.cluster().nodes(),
        experiment.load().workload(),
        experiment.load().rate(),
        faults.isEmpty() ? "" : "%s (see %s)".formatted(faults, folder.plan().getFileName()),
        Long.toString(experiment.seed()),
        events.endNanos(),
        replay.command(),
        events.faults().isEmpty() ? "" : replay.exactFaults(),
        replay.shrink());
  }

  private static List<RunReport.NodeReport> nodes(RunFolder folder, RunEvents events) {
    // Node names become file names, and the history is not trusted.
    List<RunReport.NodeReport> nodes = new ArrayList<>();
    List<NodePeriod> periods = events.periods();
    for (String name : events.setup().nodes().stream().filter(NodeId::isName).toList()) {
      nodes.add(
          new RunReport.NodeReport(
              name,
              periods.stream()
                  .filter(period -> period.node().equals(name))
                  .map(period -> new RunReport.StateInterval(health(period), period.interval()))
                  .toList(),
              NodeLogs.read(
                  folder.nodes().resolve(name + ".log"), events.origin().monotonicNanos()),
              events.all(Entry.VersionStarted.class).stream()
                  .filter(start -> start.entry().node().equals(name))
                  .map(start -> new RunReport.Version(start.entry().version(), start.nanos()))
                  .toList(),
              series(events, name)));
    }
    return nodes;
  }

  private static List<RunReport.LeaderTerm> leaderTerms(RunEvents events) {
    List<RunReport.LeaderTerm> terms = new ArrayList<>();
    events
        .leadershipsByGroup()
        .forEach((group, periods) ->
            periods.forEach(period ->
                terms.add(
                    new RunReport.LeaderTerm(
                        group, period.node(), period.term(), period.interval()))));
    terms.sort(Comparator.comparingLong(term -> term.interval().fromNanos()));
    return terms;
  }

  private static List<RunReport.Series> series(RunEvents events, String node) {
    Map<Resource, List<RunReport.Point>> points = new EnumMap<>(Resource.class);
    for (Timed<Entry.ResourcesUsed> used : events.all(Entry.ResourcesUsed.class)) {
      if (used.entry().node().equals(node)) {
        used.entry()
            .amounts()
            .forEach((resource, amount) ->
                points
                    .computeIfAbsent(resource, _ -> new ArrayList<>())
                    .add(new RunReport.Point(used.nanos(), amount)));
      }
    }
    return points.entrySet().stream()
        .map(each ->
            new RunReport.Series(
                each.getKey().name().toLowerCase(Locale.ROOT),
                each.getKey() != Resource.DESCRIPTORS,
                each.getValue()))
        .toList();
  }

  private static RunReport.NodeHealth health(NodePeriod period) {
    return switch (period.condition()) {
      case LEADER, FOLLOWER, RESPONSIVE -> RunReport.NodeHealth.SERVING;
      case UNRESPONSIVE -> RunReport.NodeHealth.UNRESPONSIVE;
      case UNKNOWN -> RunReport.NodeHealth.UNKNOWN;
      case PAUSED -> RunReport.NodeHealth.PAUSED;
      case DOWN -> RunReport.NodeHealth.DOWN;
    };
  }

  private static RunReport.Fault fault(RecordedFault fault, int nodes, List<String> failures) {
    RunReport.FaultOutcome outcome =
        switch (fault.outcome()) {
          case ACTIVE -> RunReport.FaultOutcome.LASTED;
          case HEALED -> RunReport.FaultOutcome.HEALED;
          case MISSED -> RunReport.FaultOutcome.MISSED;
          case FAILED -> RunReport.FaultOutcome.FAILED;
        };
    return new RunReport.Fault(
        fault.fault().text(),
        present(
            "a fault",
            () -> new FaultSentences(nodes).label(fault),
            fault.fault().text(),
            failures),
        fault.startNanos(),
        fault.activeNanos(),
        fault.healingNanos(),
        fault.healedNanos(),
        outcome,
        fault.reason());
  }

  private static RunReport.Stalls stalls(RunEvents events) {
    return new RunReport.Stalls(
        events.longestStallNanos(),
        events.entries(Entry.HostStalled.class).stream()
            .map(stall -> new Interval(stall.fromNanos(), stall.fromNanos() + stall.nanos()))
            .toList());
  }

  /// Returns the outages, the windows, and the time to recover from each fault that a window
  /// follows.
  public static RunReport.Availability availability(RunRecord record) {
    RunEvents events = record.events();
    Availability service = Availability.of(record.history());
    long from = events.start(Entry.Phase.LOAD).orElse(0);
    long bound = record.setup().recoveryNanos();
    ClusterHealth health = new ClusterHealth(events);
    List<HealthyWindow> all =
        health.windows(from, events.loadEndNanos(), events.setup().electionNanos());
    List<RunReport.Window> windows = new ArrayList<>();
    Map<Integer, RunReport.Recovery> recoveries = new TreeMap<>();
    NavigableMap<Long, Integer> changes = changes(events.faults());
    NavigableSet<Long> starts =
        events.faults().stream()
            .filter(RecordedFault::wasInjected)
            .map(RecordedFault::startNanos)
            .collect(Collectors.toCollection(TreeSet::new));
    for (HealthyWindow window : all) {
      Optional<Map.Entry<Long, Integer>> change =
          Optional.ofNullable(changes.floorEntry(window.fromNanos()));
      // Polls may confirm a window only some time after the change that has opened it.
      long opened =
          change
              .map(Map.Entry::getKey)
              .filter(time -> windows.isEmpty() || time >= windows.getLast().interval().toNanos())
              .orElse(window.fromNanos());
      long nanos = service.recovery(opened);
      boolean isJudged = window.nanos() >= bound;
      // The next fault may begin before the cluster has had time to recover.
      long nextFault =
          Objects.requireNonNullElse(starts.ceiling(window.toNanos()), events.loadEndNanos());
      boolean isMeasured = window.hasClients() && (isJudged || nanos <= nextFault - opened);
      if (change.isPresent() && window.hasClients()) {
        int fault = change.get().getValue();
        recoveries.merge(
            fault,
            new RunReport.Recovery(fault, isMeasured ? nanos : nextFault - opened, !isMeasured),
            BinaryOperator.maxBy(Comparator.comparingLong(RunReport.Recovery::nanos)));
      }
      windows.add(
          new RunReport.Window(
              new Interval(window.fromNanos(), window.toNanos()),
              isJudged,
              isMeasured ? nanos : RunReport.NEVER));
    }
    return new RunReport.Availability(
        service.outages(from, events.loadEndNanos()),
        List.copyOf(recoveries.values()),
        bound,
        windows,
        health.judgedNanos(_ -> true));
  }

  /// Returns the times at which faults began or ended, each with the position of its fault.
  private static NavigableMap<Long, Integer> changes(List<RecordedFault> faults) {
    NavigableMap<Long, Integer> changes = new TreeMap<>();
    for (int number = 0; number < faults.size(); number++) {
      RecordedFault fault = faults.get(number);
      if (fault.wasInjected()) {
        for (long nanos :
            List.of(
                fault.startNanos(),
                fault.activeNanos(),
                fault.healingNanos(),
                fault.healedNanos())) {
          changes.put(nanos, number);
        }
      }
    }
    return changes;
  }

  /// Returns all fields and the versions for a report, with keys such as `load.rate`.
  private static RunReport.Setup setup(ExperimentFile stored, Judgment check) {
    List<RunReport.Setting> configuration = flatten("", JsonFiles.tree(stored));
    configuration.removeIf(setting -> setting.key().startsWith("versions."));
    List<RunReport.Setting> known = flatten("", JsonFiles.tree(stored.versions()));
    known.remove(new RunReport.Setting("system", ""));
    return new RunReport.Setup(
        configuration, known, check.remarks(), check.invariants().size(), check.coverage());
  }

  private static List<RunReport.Setting> flatten(String prefix, JsonNode object) {
    List<RunReport.Setting> settings = new ArrayList<>();
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      String key = prefix + field.getKey();
      JsonNode value = field.getValue();
      if (value.isObject()) {
        settings.addAll(flatten(key + ".", value));
      } else {
        String text =
            value.isArray()
                ? value
                    .valueStream()
                    .map(item -> item.isValueNode() ? item.asString() : item.toString())
                    .collect(Collectors.joining(" "))
                : value.asString();
        settings.add(new RunReport.Setting(key, text));
      }
    }
    return settings;
  }
}
