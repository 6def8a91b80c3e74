package dev.labrys.nemesis.plan;

import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.history.Seed;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.TargetResolver;
import dev.labrys.nemesis.fault.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A tree of fault injection steps, which run in sequence, in parallel, repeatedly, at random, or
/// when a condition holds.
///
/// Its behavior is determined by the plan, a seed, and the observed states of the cluster.
///
/// The text form is YAML. Random faults and schedules are shorter notations for simple plans; see
/// `docs/reference/faults.md`.
public record Plan(List<Step> steps, Ending ending) {

  /// A time that is never reached.
  public static final long NEVER = Long.MAX_VALUE;

  /// The plan of a run without faults.
  public static final Plan NONE = new Plan(List.of(), Ending.OPEN);

  /// The maximum number of faults that a plan may inject.
  public static final int MAX_FAULTS = 100_000;

  static final int MAX_STEPS = 10 * MAX_FAULTS;

  private static final Pattern PATH = Pattern.compile("[^:,]*[./]");
  private static final Pattern YAML = Pattern.compile("^[\\h{\"]*plan[\\h\"]*:", Pattern.MULTILINE);

  public Plan {
    steps = List.copyOf(steps);
  }

  /// Returns the plan that injects `faults`, which may overlap.
  public static Plan of(List<TimedFault> faults) {
    if (faults.size() > MAX_FAULTS) {
      throw new InvalidInputException(
          "a plan has at most %d faults, not %d".formatted(MAX_FAULTS, faults.size()));
    }
    return new Plan(inOrder(faults), Ending.OPEN);
  }

  static List<Step> inOrder(List<TimedFault> faults) {
    return faults.stream()
        .sorted(Comparator.comparingLong(TimedFault::startNanos))
        .map(TimedFault::step)
        .toList();
  }

  /// Returns the plan that repeats the faults of a run, at the same times and on the same nodes.
  ///
  /// @param originNanos the time of the run at which the time of its plan began
  public static Plan replay(List<RecordedFault> faults, long originNanos) {
    return of(
        faults.stream()
            .filter(RecordedFault::wasStarted)
            .map(recorded -> TimedFault.of(recorded, originNanos))
            .toList());
  }

  /// Returns the plan for a value of `--faults`: `none`, `auto`, `auto:KINDS` or `KINDS`.
  ///
  /// @param election the maximum election timeout of the system, which scales default times
  /// @throws InvalidInputException if `selection` is malformed
  public static Plan select(String selection, Duration election) {
    return selection.isEmpty() || selection.equals("none")
        ? NONE
        : new Plan(
            List.of(Step.of(Task.Random.parse(selection, election, Optional.empty()))),
            Ending.OPEN);
  }

  /// Returns whether a value of `--faults` is a path. The options of a fault may contain dots and
  /// slashes, but its name does not.
  public static boolean isPath(String faults) {
    return PATH.matcher(faults).lookingAt();
  }

  /// Parses a plan for a system with an election timeout of at most two seconds.
  ///
  /// @throws InvalidInputException if `text` is not a valid plan
  public static Plan parse(String text) {
    return parse(text, Duration.ZERO);
  }

  /// Parses a plan: as YAML if it has the field `plan`, and otherwise as a schedule.
  ///
  /// @param election the maximum election timeout of the system, which scales the default times of
  ///   random faults
  /// @throws InvalidInputException if `text` is not a valid plan
  public static Plan parse(String text, Duration election) {
    String resolved = Durations.resolveElectionTimeouts(text, election);
    return YAML.matcher(text).find()
        ? PlanReader.read(resolved, election)
        : ScheduleReader.read(resolved);
  }

  /// Returns the text that [#parse] converts back to an equal plan.
  public String text() {
    return PlanWriter.write(this);
  }

  /// Returns whether an edited plan still obeys the rules of the text form.
  public boolean hasValidText() {
    try {
      return parse(text()).equals(this);
    } catch (InvalidInputException _) {
      return false;
    }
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
      return new Step(0, Condition.NOW, NEVER, Repetition.ONCE, task);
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
    static final Repetition ONCE = new Repetition(1, NEVER, 0, TimeRange.NONE);
  }

  /// The length of a fault.
  public sealed interface Length {

    /// A duration, drawn anew each time.
    record Drawn(TimeRange range) implements Length {}

    /// The fixed end of a [TimedFault]. The next step does not wait for it.
    record EndingAt(long nanos) implements Length {}

    /// An end that depends on other parts of the plan.
    enum Until implements Length {
      /// The fault lasts until the nested steps have completed.
      DONE,
      /// The fault lasts until the plan ends.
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

    /// Injects random faults.
    ///
    /// @param isAuto whether impossible faults are left out instead of rejected
    /// @param length empty until the length of the run is known, if the faults fill all of it
    record Random(List<RandomFaults> faults, boolean isAuto, Optional<TimeRange> length)
        implements Task {
      public Random {
        faults = List.copyOf(faults);
      }

      static Random parse(String text, Duration election, Optional<TimeRange> length) {
        String kinds = text.equals("auto") ? RandomFaults.ALL : text.replaceFirst("^auto:", "");
        return new Random(RandomFaults.parse(kinds, election), !kinds.equals(text), length);
      }
    }
  }

  /// A step of a [Mix][Task.Mix], and the weight with which it is drawn.
  public record Choice(int weight, Step step) {}

  /// The end of a plan: all of its faults are healed, and the cluster must recover.
  ///
  /// @param atNanos the time at which the plan ends; [Plan#NEVER] to end it when all steps have
  ///   completed
  /// @param permanent the faults that are injected at the end, and that the cluster must tolerate
  /// @param quietNanos the minimum time for which the run continues afterward, or
  ///   [#UNTIL_RECOVERED]
  /// @param conditions the first of these that holds from `fromNanos` on ends the plan early
  public record Ending(
      long atNanos,
      List<Fault> permanent,
      long quietNanos,
      List<Condition> conditions,
      long fromNanos) {
    /// The quiet period of a run that may end as soon as the cluster has recovered.
    public static final long UNTIL_RECOVERED = -1;

    static final String UNTIL_RECOVERED_TEXT = "until-recovered";

    public static final Ending DEFAULT = new Ending(NEVER, List.of(), 0);

    private static final Ending OPEN = new Ending(-1, List.of(), 0);

    public Ending {
      permanent = List.copyOf(permanent);
      conditions = List.copyOf(conditions);
    }

    public Ending(long atNanos, List<Fault> permanent, long quietNanos) {
      this(atNanos, permanent, quietNanos, List.of(), 0);
    }

    /// Returns whether the plan has no end of its own, and lasts until the run heals all faults.
    public boolean isOpen() {
      return equals(OPEN);
    }

    /// Checks that the permanent faults always leave a majority of `nodes` unaffected.
    ///
    /// @throws InvalidInputException if they might not
    public void requireMajority(int nodes) {
      int affected =
          permanent.stream().mapToInt(fault -> TargetResolver.maxAffected(fault, nodes)).sum();
      if (affected > 0 && nodes - affected <= nodes / 2) {
        throw new InvalidInputException(
            "the permanent faults may affect %d of %d nodes, which leaves no majority"
                .formatted(affected, nodes));
      }
    }
  }

  /// Returns whether this plan consists only of [#timedFaults].
  public boolean isTimed() {
    return ending.isOpen() && timedFaults().size() == steps.size();
  }

  /// Returns the time at which this plan ends if nothing delays it; 0 if it adapts to any length.
  public long lengthNanos(Seed seed) {
    if (ending.isOpen()) {
      return timedFaults().stream()
          .mapToLong(fault -> fault.endNanos() == NEVER ? fault.startNanos() : fault.endNanos())
          .max()
          .orElse(0);
    }
    return ending.atNanos() == NEVER ? DryRun.lengthNanos(this, seed) : ending.atNanos();
  }

  /// Returns the steps that have fixed times, in order.
  public List<TimedFault> timedFaults() {
    return steps.stream().flatMap(step -> TimedFault.of(step).stream()).toList();
  }

  /// Returns all faults that this plan may inject.
  public Set<Fault> faults() {
    Set<Fault> faults = new LinkedHashSet<>();
    steps.forEach(step -> forEachFault(step, (_, fault) -> faults.add(fault)));
    faults.addAll(ending.permanent());
    return faults;
  }

  /// Returns [#faults] by the name of the kind or group with which they were requested.
  public Map<String, List<Fault>> faultsByName() {
    Map<String, List<Fault>> faults = new LinkedHashMap<>();
    BiConsumer<String, Fault> add =
        (name, fault) ->
            faults.computeIfAbsent(fault.accountedAs(name), _ -> new ArrayList<>()).add(fault);
    steps.forEach(step -> forEachFault(step, add));
    ending.permanent().forEach(fault -> add.accept(fault.kind().toString(), fault));
    return faults;
  }

  /// Returns the faults that are injected at time 0 unconditionally: by a timed step, or by the
  /// first step or its batch.
  public List<Fault> initialFaults() {
    return steps.stream().limit(isTimed() ? steps.size() : 1).flatMap(Plan::initialFaults).toList();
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

  private static void forEachFault(Step step, BiConsumer<String, Fault> action) {
    if (step.task() instanceof Task.Inject inject) {
      action.accept(inject.fault().kind().toString(), inject.fault());
    } else if (step.task() instanceof Task.Random random) {
      for (RandomFaults kind : random.faults()) {
        kind.faults().forEach(fault -> action.accept(kind.name(), fault));
      }
    }
    parts(step.task()).forEach(part -> forEachFault(part, action));
  }

  /// Returns a copy in which `change` has replaced each task with random faults.
  public Plan mapRandom(UnaryOperator<Task.Random> change) {
    return new Plan(
        rewrite(
            steps,
            task -> Optional.of(task instanceof Task.Random random ? change.apply(random) : task)),
        ending);
  }

  /// Returns a copy in which `change` has replaced the fault of each step that injects one.
  public Plan mapInjected(UnaryOperator<Fault> change) {
    return new Plan(
        rewrite(
            steps,
            task ->
                Optional.of(
                    task instanceof Task.Inject(Fault fault, Length length, List<Step> during)
                        ? new Task.Inject(change.apply(fault), length, during)
                        : task)),
        ending);
  }

  /// Returns a copy without the step at a position in preorder; empty if there is no such step.
  public Optional<Plan> withoutStep(int position) {
    AtomicInteger next = new AtomicInteger();
    List<Step> rest =
        rewrite(
            steps,
            task -> next.getAndIncrement() != position ? Optional.of(task) : Optional.empty());
    return next.get() > position ? Optional.of(new Plan(rest, ending)) : Optional.empty();
  }

  /// Replaces or removes each task, in preorder. A group that loses all its steps is removed too.
  private static List<Step> rewrite(List<Step> steps, Function<Task, Optional<Task>> change) {
    List<Step> result = new ArrayList<>();
    for (Step step : steps) {
      change
          .apply(step.task())
          .map(task -> rewriteParts(task, change))
          .filter(task ->
              task instanceof Task.Inject || parts(task).isEmpty() == parts(step.task()).isEmpty())
          .ifPresent(task ->
              result.add(
                  new Step(
                      step.atNanos(),
                      step.condition(),
                      step.withinNanos(),
                      step.repetition(),
                      task)));
    }
    return result;
  }

  private static Task rewriteParts(Task task, Function<Task, Optional<Task>> change) {
    return switch (task) {
      case Task.Random _, Task.Wait _ -> task;
      case Task.Inject(Fault fault, Length length, List<Step> during) ->
          new Task.Inject(fault, length, rewrite(during, change));
      case Task.Sequence(List<Step> parts) -> new Task.Sequence(rewrite(parts, change));
      case Task.Batch(List<Step> parts) -> new Task.Batch(rewrite(parts, change));
      case Task.Mix(List<Choice> choices) ->
          new Task.Mix(
              choices.stream()
                  .flatMap(choice ->
                      rewrite(List.of(choice.step()), change).stream()
                          .map(step -> new Choice(choice.weight(), step)))
                  .toList());
    };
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
