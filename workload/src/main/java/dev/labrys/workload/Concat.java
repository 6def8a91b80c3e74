package dev.labrys.workload;

import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// See [Generator#concat].
record Concat(List<Generator> parts) implements Generator {
  @Override
  public Choice next(Context context, RandomGenerator random) {
    for (int part = 0; part < parts.size(); part++) {
      List<Generator> remaining = parts.subList(part + 1, parts.size());
      Choice choice = parts.get(part).next(context, random);
      if (!(choice instanceof Done)) {
        return choice.wrap(rest -> prepend(rest, remaining));
      }
    }
    return new Done();
  }

  private static Generator prepend(Generator rest, List<Generator> remaining) {
    return remaining.isEmpty()
        ? rest
        : new Concat(Stream.concat(Stream.of(rest), remaining.stream()).toList());
  }
}
