package dev.labrys.experiment.story;

import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.SimulatedSystem;
import dev.labrys.record.Entry;
import dev.labrys.record.RunEvents;
import dev.labrys.report.RunReport;
import dev.labrys.report.Story;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What the story of simulated servers has in place of messages: their lost writes and their logs.
record ServerDetails(RunReport report, RunEvents events, Execution execution, Violation violation) {
  private static final Pattern COMPLAINT = Pattern.compile("\\b(ERROR|SEVERE|WARN|WARNING)\\b");
  private static final Pattern ERROR = Pattern.compile("\\b(ERROR|SEVERE|FATAL)\\b");
  private static final int MAX_COMPLAINTS = 3;
  private static final int MAX_LENGTH = 400;
  private static final long CRASH_NANOS = 100_000_000;

  List<Line> losses() {
    return execution.losses.entrySet().stream()
        .map(loss ->
            new Line(
                violation.nodes().contains("n" + loss.getKey().node) ? 1 : 2,
                loss.getKey().nanos - events.origin().monotonicNanos(),
                0,
                Story.Kind.FAULT,
                "The power loss of n%d has undone %s."
                    .formatted(loss.getKey().node, shorten(loss.getValue())),
                null))
        .toList();
  }

  List<String> notes() {
    return Stream.concat(complaints(), Stream.of(disk())).toList();
  }

  private String disk() {
    if (execution.losses.isEmpty()) {
      return "No unsynced change was lost, so the file system does not matter.";
    }
    return events.entries(Entry.Configured.class).stream()
            .anyMatch(system ->
                "posix".equals(system.settings().get(SimulatedSystem.FILE_SYSTEM_SETTING)))
        ? "These losses are allowed by POSIX, but may not occur on ext4. To find out, replay with"
            + " --set file-system=ext4."
        : "These losses follow the model of ext4 with default options.";
  }

  /// Returns the most frequent warnings during a stall, or errors just before a crash.
  private Stream<String> complaints() {
    boolean isStall = violation.kind().isLiveness();
    long from =
        violation.timeNanos() - (isStall ? report.availability().boundNanos() / 2 : CRASH_NANOS);
    Map<String, List<String>> alike = new LinkedHashMap<>();
    for (RunReport.Node node : report.nodes()) {
      if (isStall
          || (violation.kind() == Violation.Kind.CRASH
              && violation.nodes().contains(node.name()))) {
        node.log().stream()
            .filter(line ->
                line.timeNanos() >= from
                    && line.timeNanos() <= violation.timeNanos()
                    && (isStall ? COMPLAINT : ERROR).matcher(line.text()).find())
            .forEach(line ->
                alike
                    .computeIfAbsent(
                        line.text().replaceAll("[\\w-]*\\d[\\w-]*", ""), _ -> new ArrayList<>())
                    .add("%s logs: %s".formatted(node.name(), shorten(line.text()))));
      }
    }
    return alike.values().stream()
        .sorted(Comparator.comparingInt(lines -> -lines.size()))
        .limit(MAX_COMPLAINTS)
        .map(lines ->
            lines.getLast()
                + (lines.size() == 1 ? "" : " (%,d such lines)".formatted(lines.size())));
  }

  private static String shorten(String text) {
    return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "...";
  }
}
