package dev.labrys.harness.search.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.run.raft.RaftInvariantChecker;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.harness.search.scenario.Scenarios;
import dev.labrys.history.record.node.Envelope;
import dev.labrys.history.record.node.Observer;
import dev.labrys.history.record.node.ViolationException;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the invariants for real nodes with the events of simulated ones, which are merged in an
/// arbitrary order, and lose their last steps before each crash.
final class UnorderedEventsTest {
  private static final Set<Feature> FEATURES = EnumSet.complementOf(EnumSet.of(Feature.FLEXIBLE));

  /// The events of one step of a node.
  private record Step(boolean isStart, List<Consumer<Observer>> events) {}

  private static final class Recording implements Observer {
    private final Map<Integer, Deque<Step>> steps = new TreeMap<>();
    private final Random random;
    private final List<Consumer<Observer>> receipts = new ArrayList<>();

    private Recording(Random random) {
      this.random = random;
    }

    private void add(int node, Consumer<Observer> event) {
      steps.get(node).getLast().events().add(event);
    }

    @Override
    public void received(long nanos, Envelope envelope) {
      receipts.add(observer -> observer.received(0, envelope));
    }

    @Override
    public void input(long nanos, int node, Input input) {
      steps
          .computeIfAbsent(node, _ -> new ArrayDeque<>())
          .add(new Step(input instanceof Input.Start, new ArrayList<>(receipts)));
      receipts.clear();
      // Real nodes do not report requests, so reads are left to the linearizability checker.
      add(node, o -> o.input(0, node, input instanceof Input.Request ? new Input.Timer(0) : input));
    }

    @Override
    public void output(long nanos, int node, Output output) {
      if (!(output instanceof Event.Read)) {
        add(node, observer -> observer.output(0, node, output));
      }
    }

    @Override
    public void stepped(long nanos, int node) {
      add(node, observer -> observer.stepped(0, node));
    }

    @Override
    public void crashed(long nanos, int node) {
      Deque<Step> own = steps.get(node);
      for (int lost = random.nextInt(20); lost > 0 && !own.getLast().isStart(); lost--) {
        own.removeLast();
      }
      add(node, observer -> observer.crashed(0, node));
    }

    /// Replays the steps in bursts of up to a whole run of one node.
    private void replay(Observer observer) {
      List<Deque<Step>> remaining = new ArrayList<>(steps.values());
      int maxBurst = 1 << random.nextInt(14);
      while (!remaining.isEmpty()) {
        Deque<Step> own = remaining.get(random.nextInt(remaining.size()));
        for (int burst = 1 + random.nextInt(maxBurst); burst > 0 && !own.isEmpty(); burst--) {
          own.remove().events().forEach(event -> event.accept(observer));
        }
        remaining.removeIf(Deque::isEmpty);
      }
    }
  }

  private static Stream<String> violations(int runs, String... settings) throws IOException {
    ClusterPlan cluster =
        new ClusterPlan("labrys-raft", Deployment.SIMULATION, 3, Settings.of(settings));
    ScenarioSwarm three =
        new ScenarioSwarm(cluster, OptionalInt.of(3), Samples.DRIVERS.of(cluster).capabilities());
    ScenarioSwarm five =
        new ScenarioSwarm(cluster, OptionalInt.of(5), Samples.DRIVERS.of(cluster).capabilities());
    return LongStream.range(0, runs)
        .mapToObj(
            seed -> violation((seed % 3 == 0 ? five : three).draw(Scenarios.named("mixed"), seed)))
        .flatMap(Optional::stream);
  }

  private static Optional<String> violation(Experiment run) {
    long seed = run.seed();
    int size = run.cluster().nodes();
    Recording recording = new Recording(new Random(seed));
    try {
      SimulatedRun.observed(run, Samples.DRIVERS, simulation -> simulation.observe(recording));
      recording.replay(
          new RaftInvariantChecker(
              FEATURES, IntStream.rangeClosed(1, size).boxed().toList(), size));
      return Optional.empty();
    } catch (ViolationException e) {
      return Optional.of("seed %d: %s".formatted(seed, e.getMessage()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  @Tag("night-random")
  void correctRaftViolatesNothingInAnyOrder() throws IOException {
    assertThat(violations(Integer.getInteger("runs", Boolean.getBoolean("test.full") ? 60 : 12)))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"commits-old-terms", "counts-rejected-votes", "no-fsync"})
  @Tag("night-random")
  void plantedBugsAreFoundInAnyOrder(String mutant) throws IOException {
    assertThat(violations(300, "mutant=" + mutant).findFirst()).isPresent();
  }
}
