package dev.labrys.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// See [Generator#phases].
record Phases(List<Generator> phases) implements Generator {
  @Override
  public Choice next(Context context, RandomGenerator random) {
    for (int phase = 0; phase < phases.size(); phase++) {
      int current = phase;
      Choice choice = phases.get(phase).next(context, random);
      if (!(choice instanceof Done)) {
        return choice.wrap(rest -> startingAt(current, rest));
      }
      if (context.busy() > 0) {
        return new Wait(NO_TIME, startingAt(phase, Generator.none()));
      }
    }
    return new Done();
  }

  private Phases startingAt(int phase, Generator rest) {
    List<Generator> remaining = new ArrayList<>(phases.subList(phase, phases.size()));
    remaining.set(0, rest);
    return new Phases(List.copyOf(remaining));
  }
}
