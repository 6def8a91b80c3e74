package dev.labrys.workload;

import dev.labrys.cluster.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// See [Generator#mix].
///
/// @param exhausted the exhausted parts, kept for their final reads
record Mix(List<Weighted> parts, List<Generator> exhausted) implements Generator {
  @Override
  public Choice next(Context context, RandomGenerator random) {
    List<Weighted> candidates = new ArrayList<>(parts);
    List<Weighted> waiting = new ArrayList<>(parts.size());
    List<Generator> newExhausted = exhausted;
    long earliest = NO_TIME;
    Scope scope = Scope.ALL;
    while (!candidates.isEmpty()) {
      Weighted drawn = candidates.remove(draw(candidates, random));
      switch (drawn.generator().next(context, random)) {
        case Act(Action action, Generator rest) -> {
          waiting.addAll(candidates);
          waiting.add(new Weighted(drawn.weight(), rest));
          return new Act(action, new Mix(List.copyOf(waiting), newExhausted));
        }
        case Wait(long untilNanos, Generator rest, Scope partScope) -> {
          earliest = Math.min(earliest, untilNanos);
          scope = partScope == Scope.ONE ? partScope : scope;
          waiting.add(new Weighted(drawn.weight(), rest));
        }
        case Done _ -> {
          newExhausted = new ArrayList<>(newExhausted);
          newExhausted.add(drawn.generator());
        }
      }
    }
    return waiting.isEmpty()
        ? new Done()
        : new Wait(earliest, new Mix(List.copyOf(waiting), List.copyOf(newExhausted)), scope);
  }

  private static int draw(List<Weighted> from, RandomGenerator random) {
    if (from.size() == 1) {
      return 0;
    }
    long total = 0;
    for (Weighted part : from) {
      total += part.weight();
    }
    long drawn = random.nextLong(total);
    int index = 0;
    while (drawn >= from.get(index).weight()) {
      drawn -= from.get(index).weight();
      index++;
    }
    return index;
  }

  @Override
  public Generator finalReads() {
    List<Generator> reads = new ArrayList<>();
    exhausted.forEach(part -> reads.add(part.finalReads()));
    parts.forEach(part -> reads.add(part.generator().finalReads()));
    return Generator.concat(reads);
  }

  @Override
  public Optional<Act> retry(Action failed, Context context, RandomGenerator random) {
    for (int i = 0; i < parts.size(); i++) {
      Act act = parts.get(i).generator().retry(failed, context, random).orElse(null);
      if (act != null) {
        List<Weighted> rest = new ArrayList<>(parts);
        rest.set(i, new Weighted(parts.get(i).weight(), act.rest()));
        return Optional.of(new Act(act.action(), new Mix(List.copyOf(rest), exhausted)));
      }
    }
    return Optional.empty();
  }
}
