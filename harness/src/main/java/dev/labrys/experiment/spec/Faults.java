package dev.labrys.experiment.spec;

import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.nemesis.Fault;
import dev.labrys.nemesis.Plan;
import dev.labrys.nemesis.RandomFaults;
import dev.labrys.nemesis.Schedule;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The faults that an experiment requests.
public sealed interface Faults {

  /// No faults.
  record None() implements Faults {}

  /// Faults that are drawn from the seed of the run.
  ///
  /// @param selection the value of `--faults`, for display
  /// @param isAuto whether unsupported faults are skipped instead of rejected
  record Random(String selection, List<RandomFaults> kinds, boolean isAuto) implements Faults {
    public Random {
      kinds = List.copyOf(kinds);
    }
  }

  /// Faults that follow a plan.
  record Planned(Plan plan) implements Faults {}

  /// Faults at fixed times.
  record Scheduled(Schedule schedule) implements Faults {}

  /// Returns the faults of `schedule`, or [None] if it is empty.
  static Faults of(Schedule schedule) {
    return schedule.entries().isEmpty() ? new None() : new Scheduled(schedule);
  }

  /// Parses a value of `--faults`: `none`, `auto`, `auto:KINDS` or `KINDS`.
  ///
  /// @param electionTimeout the maximum election timeout of the system, which scales default times
  /// @throws InvalidInputException if `selection` is malformed
  static Faults select(String selection, Duration electionTimeout) {
    if (selection.isEmpty() || selection.equals("none")) {
      return new None();
    }
    String kinds =
        selection.equals("auto") ? RandomFaults.ALL : selection.replaceFirst("^auto:", "");
    return new Random(
        selection, RandomFaults.parse(kinds, electionTimeout), !kinds.equals(selection));
  }

  /// Parses the content of a file: a plan if it has the field `plan`, and otherwise a schedule.
  ///
  /// @param electionTimeout the maximum election timeout of the system, which scales default times
  /// @throws InvalidInputException if `text` is malformed or contains no faults
  static Faults parse(String text, Duration electionTimeout) {
    String resolved = Durations.resolveElectionTimeouts(text, electionTimeout);
    if (Pattern.compile("^\\s*plan\\s*:", Pattern.MULTILINE).matcher(text).find()) {
      return new Planned(Plan.parse(resolved, electionTimeout));
    }
    Schedule schedule = Schedule.parse(resolved);
    if (schedule.entries().isEmpty()) {
      throw new InvalidInputException(
          "the schedule is empty; use --faults none for a run without faults");
    }
    return new Scheduled(schedule);
  }

  /// Returns the plan or schedule in the format that [#parse] reads, or empty if there is neither.
  default Optional<String> fileText() {
    return switch (this) {
      case None _, Random _ -> Optional.empty();
      case Planned(Plan plan) -> Optional.of(plan.text());
      case Scheduled(Schedule schedule) -> Optional.of(schedule.text());
    };
  }

  /// Returns the value of `--faults` for random faults, and otherwise an empty string.
  default String selection() {
    return "";
  }

  /// Returns the faults that are known to begin at time 0.
  default List<Fault> initial() {
    return switch (this) {
      case None _, Random _ -> List.of();
      case Planned(Plan plan) -> plan.initialFaults();
      case Scheduled(Schedule schedule) ->
          schedule.entries().stream()
              .filter(entry -> entry.startNanos() == 0)
              .map(Schedule.Entry::fault)
              .toList();
    };
  }

  /// Returns every fault that may be injected.
  default Collection<Fault> all() {
    return switch (this) {
      case None _ -> List.of();
      case Random random ->
          random.kinds().stream().flatMap(kind -> kind.faults().stream()).toList();
      case Planned(Plan plan) -> plan.faults();
      case Scheduled(Schedule schedule) ->
          schedule.entries().stream().map(Schedule.Entry::fault).toList();
    };
  }
}
