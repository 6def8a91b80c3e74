package dev.labrys.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.SupportedOperations;
import dev.labrys.history.Seed;
import dev.labrys.history.Value;
import dev.labrys.raft.mutant.RaftSetup;
import dev.labrys.simulator.SimClient;
import dev.labrys.simulator.SimNode;
import dev.labrys.simulator.Simulation;
import dev.labrys.simulator.Trace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DeterminismTest {
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;
  private static final Action WRITE = new Action("register", "write", Value.of("x"), Value.of(1));

  @Test
  void seedDeterminesEveryEvent() throws IOException {
    List<Trace.Line> trace = trace(1);
    assertThat(trace).hasSizeGreaterThan(1_000).isEqualTo(trace(1));
    assertThat(trace).isNotEqualTo(trace(2));
  }

  /// Returns the trace of labrys-raft with a client and a power loss on every node.
  private static List<Trace.Line> trace(long seed) throws IOException {
    SimulatedRaft raft = new SimulatedRaft(RaftSetup.parse(List.of("snapshot-entries=10")));
    List<Trace.Line> lines = new ArrayList<>();
    try (Simulation simulation = new Simulation(raft, 3, 3, new Seed(seed))) {
      simulation.observe(new Trace(lines::add));

      simulation.start();
      keepWriting(
          simulation,
          new SimClient(simulation, raft, SupportedOperations.KEY_VALUE, 1, false, SECOND));
      for (SimNode node : simulation.nodes()) {
        simulation.run(SECOND);
        node.losePower();
        node.start();
      }
      simulation.run(SECOND);
    }
    return lines;
  }

  private static void keepWriting(Simulation simulation, SimClient client) {
    client.invoke(WRITE, _ -> simulation.after(20 * MILLI, () -> keepWriting(simulation, client)));
  }
}
