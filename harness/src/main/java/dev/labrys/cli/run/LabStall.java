package dev.labrys.cli.run;

import dev.labrys.checker.run.raft.Invariants;
import dev.labrys.cli.terminal.ExitCode;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.SimulatedSystem;
import dev.labrys.experiment.spec.Experiment.ClusterPlan;
import dev.labrys.history.Seed;
import dev.labrys.record.node.Event;
import dev.labrys.record.node.Input;
import dev.labrys.record.node.Observer;
import dev.labrys.record.node.Output;
import dev.labrys.record.node.ViolationException;
import dev.labrys.sim.Simulation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `labrys repro sleep-stall DIR`: prolongs one sleep of a lab's leader in the simulator. Any sleep
/// may be the one between heartbeats, so each round tries another sleep or timing.
record LabStall(Simulation simulation, Map<Integer, Long> applied) implements Observer {
  private static final long SECOND_NANOS = 1_000_000_000;
  private static final int NODES = 3;

  private enum Result {
    UNTESTED("no command was committed, even before the stall"),
    HARMLESS("the leader stayed, and all nodes applied the command"),
    SURVIVED("the leader changed, but all nodes applied the command"),
    DISCARDED("a new leader discarded the uncommitted command, which is legal"),
    STUCK("the nodes waited for 10 s, and applied the command only when another one followed"),
    DEAD("the nodes did not apply the command, nor any that followed");

    private final String text;

    Result(String text) {
      this.text = text;
    }
  }

  private record Round(String sleep, Result result) {}

  static ExitCode run(Terminal terminal, Path lab, int rounds) throws IOException {
    List<String> settings = List.of("goroutine-delays=none", "snapshot-entries=1000");
    SimulatedSystem system =
        new ClusterPlan(lab.toString(), Deployment.SIMULATION, NODES, settings)
            .simulated()
            .orElseThrow();
    ExitCode verdict = ExitCode.VACUOUS;
    String reason = "no round had both a clean control run and a stall that caused an election";
    try {
      for (int round = 0; round < rounds; round++) {
        Round control = play(system, round, 0);
        Round stalled = play(system, round, 1_400);
        terminal.print(
            "round %d: %s takes 1.4 s%n  control  %s%n  stalled  %s%n"
                .formatted(round + 1, stalled.sleep, control.result.text, stalled.result.text));
        if (control.result != Result.HARMLESS || stalled.result == Result.HARMLESS) {
          continue;
        }
        verdict = stalled.result == Result.DEAD ? ExitCode.VIOLATION : ExitCode.SUCCESS;
        reason = "no stall stopped this Raft from committing";
        if (stalled.result == Result.STUCK || stalled.result == Result.DEAD) {
          reason = "the stall stops this Raft from committing, but safety was not violated";
          break;
        }
      }
    } catch (ViolationException e) {
      verdict = ExitCode.VIOLATION;
      reason = e.property() + ": " + e.evidence();
    }
    terminal.print("%n%S  %s%n".formatted(verdict.word(), reason));
    return verdict;
  }

  private static Round play(SimulatedSystem system, int round, int stallMillis) throws IOException {
    try (Simulation simulation = new Simulation(system, NODES, NODES, new Seed(round))) {
      simulation.observe(new Invariants(simulation.features(), simulation.members(), NODES));
      LabStall stall = new LabStall(simulation, new HashMap<>());
      simulation.observe(stall);
      simulation.start();
      return stall.play("stall %d %d put k new".formatted(round, stallMillis));
    }
  }

  private Round play(String stall) {
    if (request("put k old").isEmpty()) {
      return new Round("no sleep", Result.UNTESTED);
    }
    long before = appliedAfter(2);
    long term = simulation.node(1).status().orElseThrow().term();
    String sleep = request(stall).orElse("no sleep");
    long after = appliedAfter(10);
    boolean isSameTerm = simulation.node(1).status().orElseThrow().term() == term;
    Optional<String> value = request("get k");
    if (value.isEmpty() || appliedAfter(10) == after) {
      return new Round(sleep, Result.DEAD);
    }
    Result kept = after == before ? Result.STUCK : isSameTerm ? Result.HARMLESS : Result.SURVIVED;
    return new Round(sleep, value.get().equals("new") ? kept : Result.DISCARDED);
  }

  @Override
  public void output(long nanos, int node, Output output) {
    if (output instanceof Event.Apply apply) {
      applied.put(node, apply.index());
    }
  }

  /// Waits, and returns the last index that all nodes have applied.
  private long appliedAfter(int seconds) {
    simulation.run(seconds * SECOND_NANOS);
    return applied.size() < NODES ? 0 : Collections.min(applied.values());
  }

  /// Tries the nodes in turn, and returns the result of the first attempt that succeeds.
  private Optional<String> request(String command) {
    byte[] data = command.getBytes(StandardCharsets.US_ASCII);
    for (int attempt = 0; attempt < 10 * NODES; attempt++) {
      List<Output.Reply> replies = new ArrayList<>();
      simulation.run(SECOND_NANOS / 2);
      simulation.node(attempt % NODES + 1).call(id -> new Input.Request(id, data), replies::add);
      if (simulation.runUntil(() -> !replies.isEmpty(), simulation.nowNanos() + 2 * SECOND_NANOS)
          && replies.getFirst().result() == Output.Result.OK) {
        return Optional.of(replies.getFirst().text());
      }
    }
    return Optional.empty();
  }
}
