package dev.labrys.experiment.judge;

import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Status;
import dev.labrys.checker.finding.Conclusion;
import dev.labrys.checker.finding.Finding;
import dev.labrys.checker.finding.Violation;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.experiment.events.RecordedFault;
import dev.labrys.experiment.events.RunEvents;
import dev.labrys.experiment.spec.AtomicFile;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.ExperimentFile;
import dev.labrys.experiment.spec.Faults;
import dev.labrys.experiment.spec.JsonFiles;
import dev.labrys.experiment.spec.MalformedRunException;
import dev.labrys.experiment.store.FileStamp;
import dev.labrys.experiment.store.Fingerprint;
import dev.labrys.experiment.store.NodeLogs;
import dev.labrys.experiment.store.Replay;
import dev.labrys.experiment.store.ResultsFile;
import dev.labrys.experiment.store.RunFolder;
import dev.labrys.experiment.story.Stories;
import dev.labrys.report.RunPage;
import dev.labrys.report.RunReport;
import dev.labrys.report.Story;
import dev.labrys.workload.Workload;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Checks a run using only the contents of its folder, whether it has just finished, was killed, or
/// was copied from another machine.
public final class RunChecker {
  /// The default budget for each part of a history.
  private static final SearchBudget DEFAULT_BUDGET =
      SearchBudget.standard().withTimeout(Duration.ofSeconds(60));

  private RunChecker() {}

  /// Checks a run that this process has performed, with the default budget.
  ///
  /// @throws IOException if `folder` is not a run folder, or can't be read or written
  public static RunReport check(RunFolder folder) throws IOException {
    return check(folder, DEFAULT_BUDGET, true);
  }

  /// Checks a run of any origin, and writes the verdict into the folder.
  ///
  /// @param budget the search budget for each part of the history
  /// @throws IOException if `folder` is not a run folder, or can't be read or written
  public static RunReport check(RunFolder folder, SearchBudget budget) throws IOException {
    return check(folder, budget, false);
  }

  private static RunReport check(RunFolder folder, SearchBudget budget, boolean isOwnRun)
      throws IOException {
    ExperimentFile stored = ExperimentFile.read(folder.experiment());
    Experiment experiment = stored.experiment(folder.experiment());
    Workload workload = workload(experiment);
    RunHistory.require(folder.history());
    // Compute these first, because the files may change while the run is judged.
    String stamp = FileStamp.of(folder);
    String fingerprint = Fingerprint.of(folder);
    RunHistory read = RunHistory.read(folder.history(), workload);
    RunEvents events = RunEvents.of(read.whole());
    Findings findings = new Findings(experiment, read.whole(), events);
    List<Finding> all = findings(read, budget, findings);
    RunReport judged =
        new RunReport(
            run(new Replay(experiment, folder, isOwnRun), stored.cluster().systemName(), events),
            conclusion(all),
            all,
            read.whole(),
            events.faults().stream().map(RecordedFault::toReport).toList(),
            nodes(folder, experiment, events),
            events.leaderTerms(),
            findings.availability(),
            events.reportedStalls(),
            stored.setup(findings.remarks()),
            List.of());
    List<Story> stories = new ArrayList<>();
    for (Violation violation : judged.violations()) {
      stories.add(Stories.of(judged, violation, folder, read.errors()));
    }
    RunReport report = judged.withStories(stories);
    JsonFiles.write(folder.results(), ResultsFile.of(report, fingerprint, stamp));

    AtomicFile.write(folder.report(), out -> RunPage.write(report, out));
    return report;
  }

  /// Returns the workload, which may be unknown if the run is from another version of Labrys.
  private static Workload workload(Experiment experiment) throws IOException {
    try {
      return experiment.load().resolvedWorkload();
    } catch (InvalidInputException e) {
      throw new MalformedRunException("this run can't be judged here: " + e.getMessage(), e);
    }
  }

  private static RunReport.Run run(Replay replay, String system, RunEvents events) {
    Experiment experiment = replay.experiment();
    RunFolder folder = replay.folder();
    return new RunReport.Run(
        folder.name(),
        Instant.ofEpochMilli(events.origin().wallMillis()),
        system,
        experiment.cluster().deploymentText(),
        experiment.cluster().nodes(),
        experiment.load().workload(),
        experiment.load().rate(),
        switch (experiment.nemesis().faults()) {
          case Faults.None _ -> "";
          case Faults.Random random -> random.selection();
          case Faults.Planned _, Faults.Scheduled _ -> "see " + folder.schedule().getFileName();
        },
        Long.toString(experiment.seed()),
        events.endNanos(),
        replay.command(),
        events.faults().isEmpty() ? "" : replay.exactFaults(),
        replay.shrink());
  }

  /// Returns all findings of a run: the violations by severity, and then the others.
  ///
  /// @param budget the search budget for each part of the history
  public static List<Finding> findings(RunHistory read, SearchBudget budget, Findings others) {
    if (!read.malformed().isEmpty()) {
      // After a protocol violation, other replies may be matched to the wrong requests.
      return List.of(Findings.stated("replies", Status.INCONCLUSIVE, read.malformed()));
    }
    List<Finding> all = new ArrayList<>(read.check(budget, others.closingNanos()));
    all.addAll(others.all());
    all.sort(
        Comparator.comparing(
            finding -> finding.violation().orElse(null),
            Comparator.nullsLast(Violation.BY_SEVERITY)));
    return all;
  }

  /// Returns the worst of all findings as the conclusion.
  public static Conclusion conclusion(List<Finding> findings) {
    Status status = findings.stream().map(Finding::status).reduce(Status.VALID, Status::worse);
    if (status == Status.VALID) {
      return new Conclusion(status, List.of("no problems found"));
    }
    List<String> reasons =
        findings.stream()
            .filter(finding -> finding.status() == status)
            .map(finding -> "%s: %s".formatted(finding.checker(), finding.reason()))
            .toList();
    return new Conclusion(status, reasons);
  }

  private static List<RunReport.Node> nodes(
      RunFolder folder, Experiment experiment, RunEvents events) throws IOException {
    // Node names become file names, so they are not taken from the untrusted history.
    List<RunReport.Node> nodes = new ArrayList<>();
    for (NodeId node : experiment.cluster().nodeNames()) {
      String name = node.name();
      nodes.add(
          new RunReport.Node(
              name,
              events.stretches().getOrDefault(name, List.of()),
              NodeLogs.read(
                  folder.nodes().resolve(name + ".log"), events.origin().monotonicNanos())));
    }
    return nodes;
  }
}
