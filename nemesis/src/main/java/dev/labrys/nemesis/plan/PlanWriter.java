package dev.labrys.nemesis.plan;

import static java.util.stream.Collectors.joining;

import dev.labrys.cluster.config.Durations;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.TimeRange;
import java.util.ArrayList;
import java.util.List;

/// Prints plans in the format that [Plan#parse] reads. Fields with default values are omitted.
final class PlanWriter {
  private PlanWriter() {}

  static String write(Plan plan) {
    if (plan.isTimed()) {
      return plan.timedFaults().stream().map(fault -> fault + "\n").collect(joining());
    }
    if (plan.ending().isOpen()
        && plan.steps().getFirst().task() instanceof Plan.Task.Random random) {
      return "plan: " + selection(random) + "\n";
    }
    List<String> lines = new ArrayList<>();
    addSteps(lines, "plan", plan.steps());
    Plan.Ending ending = plan.ending();
    if (!ending.equals(Plan.Ending.DEFAULT)) {
      lines.add("end:");
      addTime(lines, "  at", ending.atNanos(), Plan.NEVER);
      if (!ending.conditions().isEmpty()) {
        lines.add("  when: " + ending.conditions());
      }
      addTime(lines, "  from", ending.fromNanos(), 0);
      if (ending.quietNanos() == Plan.Ending.UNTIL_RECOVERED) {
        lines.add("  quiet: " + Plan.Ending.UNTIL_RECOVERED_TEXT);
      } else {
        addTime(lines, "  quiet", ending.quietNanos(), 0);
      }
      if (!ending.permanent().isEmpty()) {
        lines.add("  permanent:");
        ending.permanent().forEach(fault -> lines.add("    - \"%s\"".formatted(fault)));
      }
    }
    return String.join("\n", lines) + "\n";
  }

  private static void addSteps(List<String> lines, String field, List<Plan.Step> steps) {
    if (!steps.isEmpty()) {
      lines.add(field + ":");
      steps.forEach(step -> addItem(lines, fields(step)));
    }
  }

  private static void addItem(List<String> lines, List<String> fields) {
    lines.add("  - " + fields.getFirst());
    fields.stream().skip(1).forEach(line -> lines.add("    " + line));
  }

  private static void addTime(List<String> lines, String field, long nanos, long defaultNanos) {
    if (nanos != defaultNanos) {
      lines.add(field + ": " + Durations.format(nanos));
    }
  }

  private static List<String> fields(Plan.Step step) {
    List<String> lines = new ArrayList<>();
    addTask(lines, step.task());
    addTime(lines, "at", step.atNanos(), 0);
    if (!step.condition().equals(Condition.NOW)) {
      lines.add("when: " + step.condition());
    }
    addTime(lines, "within", step.withinNanos(), Plan.NEVER);
    Plan.Repetition repetition = step.repetition();
    if (!repetition.equals(Plan.Repetition.ONCE) && repetition.times() != Long.MAX_VALUE) {
      lines.add("repeat: " + repetition.times());
    }
    addTime(lines, "until", repetition.untilNanos(), Plan.NEVER);
    addTime(lines, "every", repetition.everyNanos(), 0);
    if (!repetition.quiet().equals(TimeRange.NONE)) {
      lines.add("quiet: " + repetition.quiet());
    }
    return lines;
  }

  private static void addTask(List<String> lines, Plan.Task task) {
    switch (task) {
      case Plan.Task.Inject(Fault fault, Plan.Length length, List<Plan.Step> during) -> {
        lines.add("fault: \"%s\"".formatted(fault));
        if (length instanceof Plan.Length.Drawn(TimeRange range)) {
          lines.add("for: " + range);
        } else if (length == Plan.Length.Until.THE_END && !fault.isEvent()) {
          lines.add("for: " + PlanReader.REST_OF_PLAN);
        }
        addSteps(lines, "during", during);
      }
      case Plan.Task.Wait(TimeRange length) -> lines.add("wait: " + length);
      case Plan.Task.Sequence(List<Plan.Step> steps) -> addSteps(lines, "steps", steps);
      case Plan.Task.Batch(List<Plan.Step> steps) -> addSteps(lines, "together", steps);
      case Plan.Task.Mix(List<Plan.Choice> choices) -> {
        lines.add("mix:");
        for (Plan.Choice choice : choices) {
          List<String> fields = fields(choice.step());
          fields.add("weight: " + choice.weight());
          addItem(lines, fields);
        }
      }
      case Plan.Task.Random random -> {
        lines.add("faults: " + selection(random));
        lines.add("for: " + random.length().orElseThrow());
      }
    }
  }

  private static String selection(Plan.Task.Random random) {
    return random.faults().stream()
        .map(RandomFaults::text)
        .collect(joining(",", random.isAuto() ? "\"auto:" : "\"", "\""));
  }
}
