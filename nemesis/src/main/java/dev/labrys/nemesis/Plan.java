package dev.labrys.nemesis;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.config.InvalidInputException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// A tree of fault injection steps, which run in sequence, in parallel, repeatedly, at random, or
/// when a condition holds.
///
/// Its behavior is determined by the plan, a seed, and the observed states of the cluster. A plan
/// without conditions is equivalent to a [Schedule].
///
/// The text form is YAML; see `docs/reference/faults.md`.
public record Plan(List<Step> steps, Ending ending) {

  /// The maximum number of faults that a plan may inject.
  static final int MAX_FAULTS = Schedule.MAX_ENTRIES;

  static final int MAX_STEPS = 10 * MAX_FAULTS;

  public Plan {
    steps = List.copyOf(steps);
  }

  /// Parses a plan for a system with an election timeout of at most two seconds.
  ///
  /// @throws InvalidInputException if `yaml` is not a valid plan
  public static Plan parse(String yaml) {
    return parse(yaml, Duration.ZERO);
  }

  /// Parses a plan.
  ///
  /// @param election the maximum election timeout of the system, which scales the default times of
  ///   random faults
  /// @throws InvalidInputException if `yaml` is not a valid plan
  public static Plan parse(String yaml, Duration election) {
    return PlanReader.read(yaml, election);
  }

  /// Returns this plan as YAML, which [#parse] converts back to an equal plan.
  public String text() {
    return PlanWriter.write(this);
  }

  /// A task, and when to run it.
  ///
  /// @param atNanos the earliest start, relative to the start of the run
  /// @param condition the condition to wait for, before each repetition
  /// @param withinNanos the maximum time to wait for the condition before the step is skipped
  public record Step(
      long atNanos, Condition condition, long withinNanos, Repetition repetition, Task task) {

    /// Returns a step that performs `task` once, without waiting.
    public static Step of(Task task) {
      return new Step(0, Condition.NOW, Schedule.NEVER, Repetition.ONCE, task);
    }

    /// Returns a copy that starts no earlier than `nanos`.
    public Step at(long nanos) {
      return new Step(nanos, condition, withinNanos, repetition, task);
    }

    /// Returns a copy that waits for `awaited`.
    public Step when(Condition awaited) {
      return new Step(atNanos, awaited, withinNanos, repetition, task);
    }

    /// Returns a copy that repeats until `nanos`, with `quiet` between repetitions.
    public Step until(long nanos, TimeRange quiet) {
      return new Step(
          atNanos, condition, withinNanos, new Repetition(Long.MAX_VALUE, nanos, 0, quiet), task);
    }
  }

  /// The repetitions of a step.
  ///
  /// @param times the maximum number of repetitions
  /// @param untilNanos the time from which no more repetitions start
  /// @param everyNanos the minimum time from the start of one to the start of the next
  /// @param quiet the time from the end of one to the start of the next
  public record Repetition(long times, long untilNanos, long everyNanos, TimeRange quiet) {
    static final Repetition ONCE = new Repetition(1, Schedule.NEVER, 0, TimeRange.NONE);
  }

  /// The length of a fault.
  public sealed interface Length {

    /// A duration, drawn anew each time.
    record Drawn(TimeRange range) implements Length {}

    /// An end that depends on other parts of the plan.
    enum Until implements Length {
      /// Until the nested steps have completed.
      DONE,
      /// Until the plan ends.
      THE_END
    }
  }

  /// The work of a step.
  public sealed interface Task {

    /// Injects a fault and runs the nested steps concurrently. It completes when both have
    /// finished.
    record Inject(Fault fault, Length length, List<Step> during) implements Task {
      public Inject {
        during = List.copyOf(during);
      }
    }

    /// Waits.
    record Wait(TimeRange length) implements Task {}

    /// Runs steps in sequence.
    record Sequence(List<Step> steps) implements Task {
      public Sequence {
        steps = List.copyOf(steps);
      }
    }

    /// Runs steps in parallel, and completes when all of them have.
    record Batch(List<Step> steps) implements Task {
      public Batch {
        steps = List.copyOf(steps);
      }
    }

    /// Runs one of several steps, chosen at random each time.
    record Mix(List<Choice> choices) implements Task {
      public Mix {
        choices = List.copyOf(choices);
      }
    }

    /// Injects random faults for the given duration.
    record Random(List<RandomFaults> faults, TimeRange length) implements Task {
      public Random {
        faults = List.copyOf(faults);
      }
    }
  }

  /// A step of a [Mix][Task.Mix], and the weight with which it is drawn.
  public record Choice(int weight, Step step) {}

  /// The end of a plan: all of its faults are healed, and the cluster must recover.
  ///
  /// @param atNanos the time at which the plan ends; [Schedule#NEVER] to end it when all steps have
  ///   completed
  /// @param permanent the faults that are injected at the end, and that the cluster must tolerate
  /// @param quietNanos the minimum time for which the run continues afterward, or
  ///   [#UNTIL_RECOVERED]
  public record Ending(long atNanos, List<Fault> permanent, long quietNanos) {
    /// The quiet period of a run that may end as soon as the cluster has recovered.
    public static final long UNTIL_RECOVERED = -1;

    static final String UNTIL_RECOVERED_TEXT = "until-recovered";

    static final Ending DEFAULT = new Ending(Schedule.NEVER, List.of(), 0);

    public Ending {
      permanent = List.copyOf(permanent);
    }

    /// Checks that the permanent faults always leave a majority of `nodes` unaffected.
    ///
    /// @throws InvalidInputException if they might not
    void requireMajority(int nodes) {
      int affected =
          permanent.stream().mapToInt(fault -> TargetResolver.maxAffected(fault, nodes)).sum();
      if (affected > 0 && nodes - affected <= nodes / 2) {
        throw new InvalidInputException(
            "the permanent faults may affect %d of %d nodes, which leaves no majority"
                .formatted(affected, nodes));
      }
    }
  }

  /// Returns all faults that this plan may inject.
  public Set<Fault> faults() {
    return faults(Capabilities.all());
  }

  /// Returns all faults that this plan may inject into a cluster with `capabilities`, which limit
  /// the default options of random faults.
  public Set<Fault> faults(Capabilities capabilities) {
    Set<Fault> faults = new LinkedHashSet<>();
    steps.forEach(step -> faults.addAll(faultsOf(step, capabilities)));
    faults.addAll(ending.permanent());
    return faults;
  }

  /// Returns the faults that the first step, or its batch, injects at time 0 unconditionally.
  public List<Fault> initialFaults() {
    return steps.stream().limit(1).flatMap(Plan::initialFaults).toList();
  }

  private static Stream<Fault> initialFaults(Step step) {
    if (!step.equals(Step.of(step.task()))) {
      return Stream.empty();
    }
    return switch (step.task()) {
      case Task.Inject inject -> Stream.of(inject.fault());
      case Task.Batch(List<Step> parts) -> parts.stream().flatMap(Plan::initialFaults);
      default -> Stream.empty();
    };
  }

  static Set<Fault> faultsOf(Step step, Capabilities capabilities) {
    Set<Fault> faults = new LinkedHashSet<>();
    if (step.task() instanceof Task.Inject inject) {
      faults.add(inject.fault());
    } else if (step.task() instanceof Task.Random random) {
      random
          .faults()
          .forEach(kind -> faults.addAll(kind.withPossibleDefaults(capabilities).faults()));
    }
    parts(step.task()).forEach(part -> faults.addAll(faultsOf(part, capabilities)));
    return faults;
  }

  /// Returns the steps that are nested directly in `task`.
  static List<Step> parts(Task task) {
    return switch (task) {
      case Task.Inject(Fault _, Length _, List<Step> during) -> during;
      case Task.Sequence(List<Step> steps) -> steps;
      case Task.Batch(List<Step> steps) -> steps;
      case Task.Mix(List<Choice> choices) -> choices.stream().map(Choice::step).toList();
      case Task.Wait _, Task.Random _ -> List.of();
    };
  }
}
