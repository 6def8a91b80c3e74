package dev.labrys.nemesis.plan;

import dev.labrys.cluster.config.Durations;
import dev.labrys.history.Seed;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultOption;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.fault.TimeRange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// The interpreter of a [Plan], for a single execution.
///
/// The steps of a plan wait, repeat and run in parallel, but the interpreter must not block,
/// because it shares its thread with the rest of a simulation. It therefore uses callbacks: each
/// step receives its start time, and passes its end time to `onDone`. A sequence starts its next
/// step from that callback, and a batch waits for the latest end of its parts. Timers, conditions
/// and faults are left to a [PlanEnvironment], so the same code serves the `Nemesis` and a
/// [DryRun].
///
/// The start time of a step is computed from the plan, so that scheduling delays do not accumulate.
/// The clock is read only after a wait for a condition or a rollout. For example:
///
/// ```yaml
/// plan:
///   - when: election
///     fault: isolate:target=leader
///     for: 2s
///   - fault: kill:target=n3
///     for: 1s..3s
/// ```
///
/// If an election is observed at 4 s, the first step begins its fault, schedules the healing for 6
/// s, and reports 6 s as its end. The second step draws its length, say 1.5 s. It ends at 7.5 s,
/// even if the timer that started it fired late.
///
/// Each step and each kind of random fault has its own random stream. The draws of one step
/// therefore do not depend on how often another has run. When the plan ends, its open faults are
/// healed, and its permanent faults are injected.
public final class PlanInterpreter {

  /// The minimum duration of a repetition, which keeps an empty step from looping forever.
  private static final long MIN_REPETITION = 1_000_000;

  /// The targets of permanent faults if no situation has ended the plan.
  private static final Map<Target, Target> FINAL_BINDINGS =
      Map.of(Target.Role.ACTOR, Target.Role.LEADER, Target.Role.PEER, Target.Role.ONE);

  private final Plan plan;
  private final Seed seed;
  private final PlanEnvironment environment;
  private final Map<String, RandomGenerator> randoms = new HashMap<>();

  /// The faults that have been injected and not yet healed.
  private final Map<Integer, Fault> open = new TreeMap<>();

  private int steps;
  private int faults;
  private boolean isOver;

  /// The number of faults that wait for their planned end.
  private final AtomicInteger timedFaults = new AtomicInteger();

  /// A step at its position in the plan, such as `2.1`, which names its random stream.
  ///
  /// @param bindings the targets that the nearest enclosing condition has resolved
  private record BoundStep(String path, Plan.Step step, Map<Target, Target> bindings) {
    BoundStep with(Map<Target, Target> others) {
      return others.isEmpty() ? this : new BoundStep(path, step, others);
    }

    List<BoundStep> children() {
      return number(path + ".", Plan.parts(step.task()), bindings);
    }
  }

  private static Fault bind(Fault fault, Map<Target, Target> bindings) {
    return fault
        .find(FaultOption.TARGET)
        .filter(bindings::containsKey)
        .map(role -> fault.with(FaultOption.TARGET, bindings.getOrDefault(role, role)))
        .orElse(fault);
  }

  private static List<BoundStep> number(
      String prefix, List<Plan.Step> steps, Map<Target, Target> bindings) {
    return IntStream.range(0, steps.size())
        .mapToObj(i -> new BoundStep(prefix + (i + 1), steps.get(i), bindings))
        .toList();
  }

  public PlanInterpreter(Plan plan, Seed seed, PlanEnvironment environment) {
    this.plan = plan;
    this.seed = seed;
    this.environment = environment;
  }

  public void begin() {
    long end = plan.ending().atNanos();
    if (end != Plan.NEVER && !plan.ending().isOpen()) {
      environment.at(end, this::end);
    }
    for (Condition condition : plan.ending().conditions()) {
      unlessOver(plan.ending().fromNanos(), () -> endWhen(environment.watch(condition)));
    }
    sequence(
        number("", plan.steps(), Map.of()),
        0,
        time -> {
          if (end == Plan.NEVER) {
            environment.at(time, this::end);
          }
        });
  }

  private void endWhen(PlanEnvironment.Watch watch) {
    watch.await(
        plan.ending().atNanos(),
        isMet -> {
          if (isMet) {
            end(watch.bindings());
          }
        });
  }

  private void end() {
    end(Map.of());
  }

  /// Ends the plan: heals its faults, injects the permanent ones, and prevents further steps.
  private void end(Map<Target, Target> bindings) {
    if (!isOver) {
      isOver = true;
      List<Fault> permanent =
          plan.ending().permanent().stream()
              .map(fault -> bind(fault, bindings.isEmpty() ? FINAL_BINDINGS : bindings))
              .toList();
      // A membership that the plan already has must not be reverted in between.
      List<Fault> continued =
          permanent.stream().filter(Fault::changesMembers).filter(open::containsValue).toList();
      Consumer<Fault> begin = fault -> environment.begin(fault, environment.nowNanos());
      continued.forEach(begin);
      open.keySet().forEach(environment::end);
      open.clear();
      permanent.stream().filter(fault -> !continued.contains(fault)).forEach(begin);
      environment.over();
    }
  }

  private void sequence(List<BoundStep> nodes, long time, LongConsumer onDone) {
    if (nodes.isEmpty()) {
      onDone.accept(time);
    } else {
      step(nodes.getFirst(), time, end -> sequence(nodes.subList(1, nodes.size()), end, onDone));
    }
  }

  private void step(BoundStep node, long time, LongConsumer onDone) {
    PlanEnvironment.Watch watch = environment.watch(node.step().condition());
    repeat(node, watch, 0, Math.max(time, node.step().atNanos()), onDone);
  }

  private void repeat(
      BoundStep node, PlanEnvironment.Watch watch, long done, long time, LongConsumer onDone) {
    Plan.Repetition repetition = node.step().repetition();
    if (time >= repetition.untilNanos()) {
      environment.at(time, () -> onDone.accept(time));
      return;
    }
    unlessOver(
        time,
        () -> {
          steps++;
          if (steps > Plan.MAX_STEPS) {
            environment.skip(
                node.step(), "the plan reached its limit of %d steps".formatted(Plan.MAX_STEPS));
          } else if (node.step().condition().equals(Condition.NOW)) {
            perform(node, watch, done, time, onDone);
          } else {
            await(node, watch, done, time, onDone);
          }
        });
  }

  private void await(
      BoundStep node, PlanEnvironment.Watch watch, long done, long time, LongConsumer onDone) {
    long timeout = saturatedAdd(time, node.step().withinNanos());
    long deadline = Math.min(timeout, node.step().repetition().untilNanos());
    watch.await(
        deadline,
        isMet -> {
          if (isOver) {
            return;
          }
          long now = Math.max(time, environment.nowNanos());
          if (isMet) {
            perform(node.with(watch.bindings()), watch, done, now, onDone);
          } else {
            if (deadline == timeout) {
              environment.skip(
                  node.step(),
                  "%s was not observed within %s"
                      .formatted(
                          node.step().condition(), Durations.format(node.step().withinNanos())));
            }
            onDone.accept(Math.max(now, deadline));
          }
        });
  }

  private static long saturatedAdd(long time, long length) {
    return length >= Plan.NEVER - time ? Plan.NEVER : time + length;
  }

  private void perform(
      BoundStep node, PlanEnvironment.Watch watch, long done, long start, LongConsumer onDone) {
    Plan.Repetition repetition = node.step().repetition();
    perform(
        node,
        start,
        end -> {
          if (done + 1 == repetition.times()) {
            onDone.accept(end);
            return;
          }
          long next = end + draw(node, repetition.quiet());
          long earliest = start + Math.max(MIN_REPETITION, repetition.everyNanos());
          repeat(node, watch, done + 1, Math.max(next, earliest), onDone);
        });
  }

  private void perform(BoundStep node, long time, LongConsumer onDone) {
    switch (node.step().task()) {
      case Plan.Task.Wait(TimeRange length) -> onDone.accept(time + draw(node, length));
      case Plan.Task.Sequence _ -> sequence(node.children(), time, onDone);
      case Plan.Task.Batch(List<Plan.Step> parts) -> {
        LongConsumer joined = new Join(parts.size(), onDone)::arrive;
        node.children().forEach(part -> step(part, time, joined));
      }
      case Plan.Task.Mix(List<Plan.Choice> choices) -> step(draw(node, choices), time, onDone);
      case Plan.Task.Random random -> {
        long end = time + draw(node, random.length().orElseThrow());
        List<TimedFault> drawn =
            environment.allowsOverlap()
                ? RandomFaults.draw(random.faults(), this::stream, time, end)
                : RandomFaults.drawInTurns(random.faults(), this::stream, time, end);
        sequence(number(node.path() + ".", Plan.inOrder(drawn), node.bindings()), time, _ -> {});
        onDone.accept(drawn.stream().mapToLong(TimedFault::endNanos).reduce(end, Math::max));
      }
      case Plan.Task.Inject inject ->
          environment.whenReady(() -> inject(node, inject, time, onDone));
    }
  }

  private void inject(BoundStep node, Plan.Task.Inject inject, long time, LongConsumer onDone) {
    if (isOver) {
      return;
    }
    int number = begin(node, inject.fault(), time);
    switch (inject.length()) {
      case Plan.Length.Drawn(TimeRange length) -> {
        long end = time + draw(node, length);
        endAt(end, number);
        LongConsumer joined = new Join(2, onDone)::arrive;
        sequence(node.children(), time, joined);
        joined.accept(end);
      }
      case Plan.Length.EndingAt(long end) -> {
        // This precedes a later step at the same time, so consecutive faults do not overlap.
        if (end != Plan.NEVER) {
          endAt(end, number);
        }
        sequence(node.children(), time, onDone);
      }
      case Plan.Length.Until.DONE ->
          sequence(
              node.children(),
              time,
              end -> {
                environment.at(end, () -> end(number));
                onDone.accept(end);
              });
      case Plan.Length.Until.THE_END -> {
        if (inject.fault().has(FaultEffect.CHANGES_VERSION)) {
          environment.afterRollout(
              number, () -> onDone.accept(Math.max(time, environment.nowNanos())));
        } else {
          sequence(node.children(), time, onDone);
        }
      }
    }
  }

  private int begin(BoundStep node, Fault fault, long time) {
    faults++;
    if (faults > Plan.MAX_FAULTS) {
      environment.skip(
          node.step(), "the plan reached its limit of %d faults".formatted(Plan.MAX_FAULTS));
      return -1;
    }
    int number = environment.begin(bind(fault, node.bindings()), time);
    if (!fault.isEvent()) {
      open.put(number, fault);
    }
    return number;
  }

  private void endAt(long time, int number) {
    timedFaults.incrementAndGet();
    environment.at(
        time,
        () -> {
          end(number);
          timedFaults.decrementAndGet();
        });
  }

  /// Returns whether a fault has begun, and has a planned end that has not come yet. This method is
  /// thread-safe.
  public boolean hasTimedFault() {
    return timedFaults.get() > 0;
  }

  private void end(int number) {
    if (open.remove(number) != null) {
      environment.end(number);
    }
  }

  /// Runs `task` at `time`, unless the plan has ended by then.
  private void unlessOver(long time, Runnable task) {
    environment.at(
        time,
        () -> {
          if (!isOver) {
            task.run();
          }
        });
  }

  private RandomGenerator random(BoundStep node) {
    return stream("plan " + node.path());
  }

  private RandomGenerator stream(String name) {
    return randoms.computeIfAbsent(name, seed::stream);
  }

  private long draw(BoundStep node, TimeRange length) {
    return length.draw(random(node));
  }

  private BoundStep draw(BoundStep node, List<Plan.Choice> choices) {
    int drawn = random(node).nextInt(choices.stream().mapToInt(Plan.Choice::weight).sum());
    for (int i = 0; i < choices.size(); i++) {
      drawn -= choices.get(i).weight();
      if (drawn < 0) {
        return new BoundStep(node.path() + "." + (i + 1), choices.get(i).step(), node.bindings());
      }
    }
    throw new IllegalStateException("the drawn number exceeds the total weight");
  }

  /// Waits for several steps to complete.
  private static final class Join {
    private final LongConsumer onDone;
    private int pending;
    private long latest;

    Join(int pending, LongConsumer onDone) {
      this.pending = pending;
      this.onDone = onDone;
    }

    void arrive(long time) {
      latest = Math.max(latest, time);
      pending--;
      if (pending == 0) {
        onDone.accept(latest);
      }
    }
  }
}
