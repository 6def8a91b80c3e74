package dev.labrys.harness.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/// Formats a [Story] for a terminal.
public final class StoryText {
  private static final int LIMIT = 4_000;
  private static final int DETAILS_PER_STEP = 2;
  private static final String INDENT = " ".repeat(17);
  private static final int LOG_LINES = 5;

  private final Story story;
  private final List<String> lines = new ArrayList<>();

  private StoryText(Story story) {
    this.story = story.withoutContext();
  }

  /// Returns the violation, the steps, and the logs and states at the end.
  public static String of(Story story) {
    return new StoryText(story).format();
  }

  private String format() {
    lines.add(DisplayText.sentence(story.violation().describe(), LIMIT));
    story.violation().details().forEach(detail -> lines.add("    " + detail));
    if (!story.steps().isEmpty()) {
      lines.addAll(List.of("Rule: " + story.rule(), ""));
    }
    for (int i = 0; i < story.steps().size(); i++) {
      addStep(i + 1, story.steps().get(i));
    }
    if (!story.notes().isEmpty()) {
      lines.add("");
      lines.addAll(story.notes());
    }
    if (!story.steps().isEmpty()) {
      addReplicas(story.steps().getLast().replicas());
    }
    return lines.stream()
        .map(line -> DisplayText.text(line.stripTrailing(), LIMIT) + "\n")
        .collect(Collectors.joining());
  }

  private void addStep(int number, Story.Step step) {
    String marker =
        switch (step.kind()) {
          case VIOLATION -> ">";
          case REPEATED -> "*";
          case EVENT, FAULT, CONTEXT, OUTPUT -> " ";
        };
    lines.add(
        String.format(
            Locale.ROOT, "%s %2d. %7.3f s  %s", marker, number, step.nanos() / 1e9, step.text()));
    step.details().stream()
        .limit(step.kind() == Story.Kind.VIOLATION ? Long.MAX_VALUE : DETAILS_PER_STEP)
        .forEach(detail -> lines.add(INDENT + "  " + detail));
    if (step.kind() == Story.Kind.VIOLATION) {
      step.log().stream()
          .skip(Math.max(0, step.log().size() - LOG_LINES))
          .forEach(line -> lines.add(INDENT + "  log: " + line));
    }
  }

  private void addReplicas(List<Story.Replica> replicas) {
    if (replicas.stream().allMatch(replica -> replica.describe().isEmpty())) {
      return;
    }
    lines.add("");
    List<Long> indexes = story.indexes();
    if (!indexes.isEmpty()) {
      lines.add("index" + row(column -> " " + indexes.get(column)));
    }
    for (int node = 0; node < replicas.size(); node++) {
      Story.Replica replica = replicas.get(node);
      String log = row(column -> box(replica, column));
      lines.add("%-5s%s  %s".formatted("n" + (node + 1), log, replica.describe()));
    }
    if (!indexes.isEmpty()) {
      lines.add("      Terms of the entries: [up to its commit index] (others) ## in a snapshot");
    }
  }

  private String row(IntFunction<String> cell) {
    List<Long> indexes = story.indexes();
    StringBuilder row = new StringBuilder();
    for (int column = 0; column < indexes.size(); column++) {
      boolean followsGap = indexes.get(column) > (column == 0 ? 0 : indexes.get(column - 1)) + 1;
      int width = Math.max(4, Long.toString(indexes.get(column)).length() + 1);
      row.append(followsGap ? " .. " : " ")
          .append(("%-" + width + "s").formatted(cell.apply(column)));
    }
    return row.toString();
  }

  private String box(Story.Replica replica, int column) {
    long term = replica.log().get(column);
    if (term < 0) {
      return term == Story.Replica.COMPACTED ? " ##" : "";
    }
    long committed = replica.commit() < 0 ? replica.applied() : replica.commit();
    return story.indexes().get(column) <= committed ? "[" + term + "]" : "(" + term + ")";
  }
}
