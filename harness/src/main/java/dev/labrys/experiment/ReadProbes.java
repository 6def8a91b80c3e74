package dev.labrys.experiment;

import dev.labrys.cluster.NodeId;
import dev.labrys.record.Entry;
import dev.labrys.record.RunRecorder;
import dev.labrys.record.Setup;
import dev.labrys.sdk.node.Input;
import dev.labrys.sim.SimNode;
import dev.labrys.sim.Simulation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Sends each simulated node reads until it answers one, if only with a refusal. Clients don't show
/// a node that drops all its reads, because they retry elsewhere.
final class ReadProbes {
  private static final String READ = "get probe";

  /// A follower may have to catch up first, for which the audit allows as long.
  private static final int BOUNDS = 2;

  private ReadProbes() {}

  static void perform(Simulation simulation, RunRecorder recorder) {
    Setup setup = recorder.events().setup();
    List<SimNode> silent = new ArrayList<>(simulation.nodes());
    silent.removeIf(node -> recorder.events().isRetired(name(node)));
    long fromNanos = simulation.nowNanos();
    int rounds = 0;
    while (!silent.isEmpty()
        && simulation.nowNanos() - fromNanos < BOUNDS * setup.recoveryNanos()) {
      for (SimNode node : List.copyOf(silent)) {
        node.call(
            id -> new Input.Request(id, READ.getBytes(StandardCharsets.US_ASCII)),
            _ -> silent.remove(node));
      }
      simulation.runUntil(silent::isEmpty, simulation.nowNanos() + setup.electionNanos());
      silent.removeIf(node -> !node.isUp());
      rounds++;
    }
    for (SimNode node : silent) {
      recorder.record(new Entry.Unanswered(name(node), READ, fromNanos, rounds - 1));
    }
  }

  private static String name(SimNode node) {
    return NodeId.numbered(node.number()).name();
  }
}
