package dev.labrys.harness.report;

import dev.labrys.harness.report.TerminalLayout.Tone;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;

/// Formats a [Story] for a terminal.
public final class StoryText {
  static final String NO_FAULT = "No fault was injected before the violation began.";

  private static final int LIMIT = 4_000;
  private static final int DETAILS_PER_STEP = 2;
  private static final String INDENT = " ".repeat(19);
  private static final int SUMMARY_LIMIT = 340;
  private static final int NAME_LIMIT = 32;
  private static final int LOG_LINES = 5;

  private final Story story;
  private final TerminalLayout out;

  private StoryText(Story story, TerminalLayout out) {
    this.out = out;
    this.story = story.withoutContext();
  }

  /// Returns the violation, the steps, and the logs and states at the end.
  public static String of(Story story) {
    return of(story, TerminalLayout.Style.PLAIN).toString();
  }

  public static TerminalLayout of(Story story, TerminalLayout.Style style) {
    return new StoryText(story, new TerminalLayout(style)).format();
  }

  /// Adds the few lines with which a failure ends: the violation, and what led to it.
  public static void summarize(Story story, TerminalLayout out) {
    out.paragraph(Tone.BAD, "  ", DisplayText.sentence(story.violation().headline(), SUMMARY_LIMIT))
        .paragraph(
            Tone.NORMAL,
            "  ",
            DisplayText.sentence(story.violation().describeBelowHeadline(), SUMMARY_LIMIT))
        .blank();
    List<Story.Step> steps = story.withoutContext().steps();
    // The record shows that a fault came first, but not that it was needed.
    if (story.isWithoutFaults()) {
      out.field("preceded by", "no fault");
    } else {
      steps.reversed().stream()
          .filter(step -> step.kind() == Story.Kind.FAULT)
          .findFirst()
          .ifPresent(step -> out.field("preceded by", brief(step)));
    }
    steps.reversed().stream()
        .filter(step -> step.kind() == Story.Kind.VIOLATION && step.input() > 0)
        .findFirst()
        .ifPresent(step -> out.field("last step", brief(step)));
    story.hints().stream().findFirst().ifPresent(hint -> out.field("hint", hint));
  }

  private static String brief(Story.Step step) {
    return Seconds.format(step.nanos(), 3)
        + ": "
        + DisplayText.words(step.text(), SUMMARY_LIMIT / 2);
  }

  private TerminalLayout format() {
    out.paragraph(Tone.STRONG, "", DisplayText.sentence(story.violation().headline(), LIMIT));
    out.paragraph(
        Tone.NORMAL, "", DisplayText.sentence(story.violation().describeBelowHeadline(), LIMIT));
    story.violation().details().forEach(detail -> out.paragraph(Tone.NORMAL, "    ", detail));
    if (!story.steps().isEmpty()) {
      out.paragraph(Tone.NORMAL, "Rule: ", story.rule());
    }
    if (story.isWithoutFaults()) {
      out.paragraph(Tone.NORMAL, "", NO_FAULT);
    }
    story.hints().forEach(hint -> out.paragraph(Tone.NORMAL, "Hint: ", hint));
    if (!story.steps().isEmpty()) {
      out.blank();
    }
    for (int i = 0; i < story.steps().size(); i++) {
      addStep(i + 1, story.steps().get(i));
    }
    List<String> notes = out.style().isVerbose() ? story.allNotes() : story.notes();
    if (!notes.isEmpty()) {
      out.blank();
      notes.forEach(note -> out.paragraph(Tone.NORMAL, "", note));
    }
    if (!story.steps().isEmpty()) {
      addReplicas(story.steps().getLast().replicas());
    }
    return out;
  }

  private void addStep(int number, Story.Step step) {
    String marker =
        switch (step.kind()) {
          case VIOLATION -> ">";
          case REPEATED -> "*";
          case EVENT, FAULT, CONTEXT, OUTPUT -> " ";
        };
    Tone tone =
        switch (step.kind()) {
          case VIOLATION -> Tone.BAD;
          case FAULT -> Tone.WARNING;
          case EVENT, REPEATED, CONTEXT, OUTPUT -> Tone.NORMAL;
        };
    out.paragraph(
        tone,
        String.format(Locale.ROOT, "%s %2d. %7.3f s  ", marker, number, step.nanos() / 1e9),
        step.text());
    step.details().stream()
        .limit(step.kind() == Story.Kind.VIOLATION ? Long.MAX_VALUE : DETAILS_PER_STEP)
        .forEach(detail -> out.paragraph(Tone.FAINT, INDENT, detail));
    if (step.kind() == Story.Kind.VIOLATION) {
      step.log().stream()
          .skip(Math.max(0, step.log().size() - LOG_LINES))
          .forEach(line -> out.paragraph(Tone.FAINT, INDENT + "log: ", line));
    }
  }

  private void addReplicas(List<Story.Replica> replicas) {
    if (replicas.stream().allMatch(replica -> replica.describe().isEmpty())) {
      return;
    }
    out.blank();
    for (int node = 0; node < replicas.size(); node++) {
      String state = replicas.get(node).describe();
      if (!state.isEmpty()) {
        out.paragraph(
            Tone.NORMAL,
            "%-5s ".formatted(DisplayText.text(story.nodeName(node + 1), NAME_LIMIT)),
            state);
      }
    }
    if (story.indexes().isEmpty()) {
      return;
    }
    out.blank().verbatim(Tone.FAINT, "index" + row(column -> " " + story.indexes().get(column)));
    for (int node = 0; node < replicas.size(); node++) {
      Story.Replica replica = replicas.get(node);
      out.verbatim(
          Tone.NORMAL,
          "%-5s".formatted(DisplayText.text(story.nodeName(node + 1), NAME_LIMIT))
              + row(column -> box(replica, column)));
    }
    out.paragraph(
        Tone.FAINT,
        "      ",
        "Terms of the entries: [up to its commit index] (others) ## in a snapshot");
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
