package dev.labrys.workload;

import dev.labrys.cluster.Action;
import dev.labrys.history.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// Polls a generator on behalf of clients whose operations complete instantly.
final class GeneratorDriver {
  private final int clients;
  private final RandomGenerator random;

  /// An action, with the client that received it and when.
  record Given(Action action, int client, long timeNanos) {}

  private GeneratorDriver(int clients, Seed seed) {
    this.clients = clients;
    this.random = seed.stream("workload");
  }

  static GeneratorDriver of(int clients, long seed) {
    return new GeneratorDriver(clients, new Seed(seed));
  }

  /// Returns the first `max` actions, taken by the clients in turn.
  List<Given> given(Generator generator, int max) {
    List<Given> given = new ArrayList<>();
    Generator rest = generator;
    long time = 0;
    long wake = Generator.NO_TIME;
    int vain = 0;
    int client = 0;
    while (given.size() < max && vain < clients) {
      switch (rest.next(new Context(time, client, 0), random)) {
        case Generator.Act(Action action, Generator after) -> {
          given.add(new Given(action, client, time));
          rest = after;
          vain = 0;
          wake = Generator.NO_TIME;
        }
        case Generator.Wait(long untilNanos, Generator after, Generator.Scope _) -> {
          rest = after;
          wake = Math.min(wake, untilNanos);
          vain++;
        }
        case Generator.Done _ -> vain = clients;
      }
      if (vain == clients && wake != Generator.NO_TIME) {
        time = wake;
        wake = Generator.NO_TIME;
        vain = 0;
      }
      client = (client + 1) % clients;
    }
    return given;
  }
}
