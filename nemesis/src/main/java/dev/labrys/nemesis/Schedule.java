package dev.labrys.nemesis;

import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.record.RecordedFault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/// A list of faults with their start and end times. Faults may overlap.
///
/// The text form has one line per entry; `#` starts a comment:
///
/// ```
/// 5s..13s isolate:target=leader,direction=both
/// 8s..    kill:target=n3
/// 20s..30s every 1s for 300ms pause:target=leader
/// ```
///
/// The last line expands to ten faults of 300ms each, starting at 20s, 21s, and so on.
public record Schedule(List<Entry> entries) {

  /// The value of [Entry#endNanos] for a fault that lasts until the run is over.
  public static final long NEVER = Long.MAX_VALUE;

  private static final int REPEATED_WORDS = 6;

  /// The maximum number of entries.
  public static final int MAX_ENTRIES = 100_000;

  public Schedule {
    if (entries.size() > MAX_ENTRIES) {
      throw new InvalidInputException(
          "a schedule has at most %d entries, not %d".formatted(MAX_ENTRIES, entries.size()));
    }
    entries = entries.stream().sorted(Comparator.comparingLong(Entry::startNanos)).toList();
  }

  /// A fault and its time, in nanoseconds since the start of the run.
  public record Entry(long startNanos, long endNanos, Fault fault) {
    public Entry {
      if (startNanos < 0 || endNanos <= startNanos) {
        throw new InvalidInputException(
            "invalid interval %s..%s: a fault must start at 0s or later, and end after it starts"
                .formatted(
                    Durations.format(startNanos),
                    endNanos == NEVER ? "" : Durations.format(endNanos)));
      }
    }

    @Override
    public String toString() {
      String end = endNanos == NEVER ? "" : Durations.format(endNanos);
      return "%s..%s %s".formatted(Durations.format(startNanos), end, fault);
    }
  }

  /// The start or the end of a fault.
  ///
  /// @param entry the number of the entry in this schedule, which pairs start and heal
  public record Step(long timeNanos, Kind kind, int entry, Fault fault) {}

  /// The kind of step. At equal times, healing comes first, so that consecutive faults do not
  /// overlap.
  public enum Kind {
    HEAL,
    START
  }

  /// Returns all steps in order. Equal schedules have equal steps.
  public List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    for (int number = 0; number < entries.size(); number++) {
      Entry entry = entries.get(number);
      steps.add(new Step(entry.startNanos(), Kind.START, number, entry.fault()));
      if (entry.endNanos() != NEVER) {
        steps.add(new Step(entry.endNanos(), Kind.HEAL, number, entry.fault()));
      }
    }
    steps.sort(
        Comparator.comparingLong(Step::timeNanos)
            .thenComparing(Step::kind)
            .thenComparingInt(Step::entry));
    return List.copyOf(steps);
  }

  /// Plays this schedule from `startNanos`. Each step schedules its successor, so that a long
  /// schedule does not fill the timeline.
  ///
  /// @param at runs a task at a time; the schedule ends if it drops one
  /// @param inject injects a fault, and returns its ID for `heal`
  void play(
      long startNanos,
      BiConsumer<Long, Runnable> at,
      ToIntFunction<Fault> inject,
      IntConsumer heal) {
    int[] ids = new int[entries.size()];
    play(
        steps().iterator(),
        (time, task) -> at.accept(startNanos + time, task),
        step -> {
          if (step.kind() == Kind.START) {
            ids[step.entry()] = inject.applyAsInt(step.fault());
          } else if (!step.fault().isEvent()) {
            heal.accept(ids[step.entry()]);
          }
        });
  }

  private static void play(
      Iterator<Step> steps, BiConsumer<Long, Runnable> at, Consumer<Step> perform) {
    if (steps.hasNext()) {
      Step step = steps.next();
      at.accept(
          step.timeNanos(),
          () -> {
            perform.accept(step);
            play(steps, at, perform);
          });
    }
  }

  /// Returns a schedule with the faults of both.
  public Schedule and(Schedule other) {
    List<Entry> all = new ArrayList<>(entries);
    all.addAll(other.entries);
    return new Schedule(all);
  }

  /// Returns the schedule that repeats the faults of a run, at the same times and on the same
  /// nodes.
  public static Schedule replay(List<RecordedFault> faults) {
    return replay(faults, recorded -> Fault.parse(recorded.fault().text()));
  }

  /// Returns a schedule with the times of the faults of a run.
  ///
  /// @param replacement returns the fault to inject in place of each one
  public static Schedule replay(
      List<RecordedFault> faults, Function<RecordedFault, Fault> replacement) {
    return new Schedule(
        faults.stream()
            .filter(RecordedFault::wasStarted)
            .map(recorded ->
                new Entry(
                    recorded.startNanos(),
                    recorded.healingNanos() == RecordedFault.NEVER
                        ? NEVER
                        : Math.max(recorded.healingNanos(), recorded.startNanos() + 1),
                    replacement.apply(recorded)))
            .toList());
  }

  /// Parses the format of [#text].
  ///
  /// @throws InvalidInputException if a line is malformed
  public static Schedule parse(String text) {
    List<Entry> entries = new ArrayList<>();
    List<String> lines = text.lines().toList();
    for (int number = 0; number < lines.size() && entries.size() <= MAX_ENTRIES; number++) {
      String line = lines.get(number).replaceFirst("#.*", "").strip();
      if (!line.isEmpty()) {
        try {
          entries.addAll(read(line));
        } catch (IllegalArgumentException e) {
          throw new InvalidInputException("line %d: %s".formatted(number + 1, e.getMessage()), e);
        }
      }
    }
    return new Schedule(entries);
  }

  private static List<Entry> read(String line) {
    String[] words = line.split("\\s+", -1);
    int dots = words[0].indexOf("..");
    boolean isRepeated =
        words.length == REPEATED_WORDS && words[1].equals("every") && words[3].equals("for");
    if (dots < 0 || (words.length != 2 && !isRepeated)) {
      throw new InvalidInputException(
          "expected \"start..end fault\" or \"start..end every time for time fault\", not \"%s\""
              .formatted(line));
    }
    String end = words[0].substring(dots + 2);
    Entry span =
        new Entry(
            Durations.parse(words[0].substring(0, dots)),
            end.isEmpty() ? NEVER : Durations.parse(end),
            Fault.parse(words[words.length - 1]));
    return isRepeated
        ? repeat(span, Durations.parse(words[2]), Durations.parse(words[4]))
        : List.of(span);
  }

  /// Repeats the fault of `span` every `everyNanos` within its interval.
  private static List<Entry> repeat(Entry span, long everyNanos, long forNanos) {
    if (span.endNanos() == NEVER || forNanos < 1 || everyNanos <= forNanos) {
      throw new InvalidInputException(
          "a repeated fault needs an end time, and must be shorter than its period");
    }
    if ((span.endNanos() - span.startNanos()) / everyNanos > MAX_ENTRIES) {
      throw new InvalidInputException(
          "the fault repeats more than %d times".formatted(MAX_ENTRIES));
    }
    List<Entry> entries = new ArrayList<>();
    long start = span.startNanos();
    while (start + forNanos <= span.endNanos()) {
      entries.add(new Entry(start, start + forNanos, span.fault()));
      start += everyNanos;
    }
    return entries;
  }

  /// Returns the canonical text of this schedule.
  public String text() {
    return entries.stream().map(entry -> entry + "\n").collect(Collectors.joining());
  }
}
