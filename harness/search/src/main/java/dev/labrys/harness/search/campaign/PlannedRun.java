package dev.labrys.harness.search.campaign;

import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.history.Seed;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// A run that a campaign is to perform.
///
/// @param experiment supplies the experiment, on the thread that performs the run
public record PlannedRun(RunId id, Supplier<Experiment> experiment) {
  /// Returns a run of an experiment, which is a probe if it has been shrunk.
  public static PlannedRun of(long number, String group, Experiment experiment) {
    return new PlannedRun(new RunId(number, group, experiment.isShrunk()), () -> experiment);
  }

  /// Returns the endless stream of a hunt.
  public static Stream<PlannedRun> drawnFrom(ScenarioSwarm swarm, Seed seed) {
    return swarm
        .slots(seed)
        .map(slot ->
            new PlannedRun(
                new RunId(slot.number(), slot.scenario().name(), false), () -> swarm.draw(slot)));
  }

  /// Returns an endless stream in which `plans` take turns, each time with a new seed.
  ///
  /// @param first the number of the first run
  public static Stream<PlannedRun> withNewSeeds(
      List<Experiment> plans, Seed seed, String group, long first) {
    return LongStream.iterate(0, index -> index + 1)
        .mapToObj(index -> {
          Experiment plan = plans.get((int) (index % plans.size()));
          long drawn = seed.stream("run " + index).nextInt(Integer.MAX_VALUE);
          return of(first + index, group, plan.toBuilder().seed(drawn).build());
        });
  }

  public PlannedRun asProbe() {
    return new PlannedRun(new RunId(id.number(), id.group(), true), experiment);
  }

  /// Returns the same run under another name, so that both can be saved.
  PlannedRun repeated() {
    return new PlannedRun(
        id,
        () -> {
          Experiment first = experiment.get();
          return first.toBuilder().name(first.name() + "-repeated").build();
        });
  }
}
