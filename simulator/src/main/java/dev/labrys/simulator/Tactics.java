package dev.labrys.simulator;

import dev.labrys.cluster.Tactic;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/// The tactics that the [Adversary] currently uses, and its random choices. Times are in election
/// timeouts.
final class Tactics {
  private final Simulation simulation;
  private final RandomGenerator random;
  private final Map<Tactic.Kind, Tactic> active = new EnumMap<>(Tactic.Kind.class);
  private long firstCampaignNanos = Long.MAX_VALUE / 2;
  private long declaredNanos;

  Tactics(Simulation simulation) {
    this.simulation = simulation;
    this.random = simulation.random("adversary");
  }

  void set(List<Tactic> tactics) {
    active.clear();
    for (Tactic tactic : tactics) {
      active.put(tactic.kind(), tactic);
      declaredNanos = tactic.electionNanos();
    }
  }

  /// The first campaign shows the real election timeout, which may be far below the declared
  /// maximum.
  void sawCampaign() {
    firstCampaignNanos = Math.min(firstCampaignNanos, simulation.nowNanos());
  }

  boolean isEmpty() {
    return active.isEmpty();
  }

  boolean has(Tactic.Kind kind) {
    return active.containsKey(kind);
  }

  /// Draws whether to take an opportunity for a tactic.
  boolean takes(Tactic.Kind kind) {
    Tactic tactic = active.get(kind);
    return tactic != null && Randoms.below(random, 1_000_000) < tactic.chanceMillionths();
  }

  boolean chance(int percent) {
    return below(100) < percent;
  }

  int below(int bound) {
    return Randoms.index(random, bound);
  }

  int any(int... choices) {
    return choices[below(choices.length)];
  }

  <T> List<T> shuffled(List<T> items) {
    List<T> shuffled = new ArrayList<>();
    items.forEach(item -> shuffled.add(below(shuffled.size() + 1), item));
    return shuffled;
  }

  /// Runs `task` after a random time.
  void after(double min, double max, Runnable task) {
    // A node that campaigns as soon as it starts shows nothing.
    long election =
        firstCampaignNanos < declaredNanos / 8
            ? declaredNanos
            : Math.min(firstCampaignNanos / 4 * 5, declaredNanos);
    simulation.after(
        Randoms.between(random, (long) (min * election), (long) (max * election)), task);
  }
}
