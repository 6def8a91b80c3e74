package dev.labrys.lab;

import dev.labrys.checker.Status;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.experiment.Trial;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.Faults;
import dev.labrys.history.Operation;
import dev.labrys.raft.ReplicaFactory;
import dev.labrys.record.NodeStatus;
import dev.labrys.sim.SimNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// One run of a test.
///
/// @param replicas creates the servers of a scripted test
/// @param options Raft options that override those of the labs
record LabRun(LabTest test, long seed, ReplicaFactory replicas, List<String> options) {
  static final long MILLI = 1_000_000L;

  /// The duration of the load in an ordinary run.
  static final Duration LOAD = Duration.ofSeconds(12);

  /// The maximum rate of all clients together.
  private static final double CALLS_PER_SECOND = 100;

  /// The maximum length of a log, in snapshot intervals.
  private static final long MAX_INTERVALS = 10;

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /// Options of an ordinary run.
  ///
  /// @param faults the faults in the syntax of `--faults`; empty for none
  /// @param snapshotEntries the number of entries between snapshots; 0 for no snapshots
  record Load(String workload, int clients, String faults, int snapshotEntries, Network network) {}

  /// Runs the test, and throws an exception if it fails.
  void play() {
    test.script().play(this);
  }

  /// Returns all Raft options. The tests expect exact indexes, so leaders append no entries of
  /// their own, and reads must therefore go through the log.
  List<String> raftOptions(int snapshotEntries) {
    List<String> all = new ArrayList<>(List.of("no-op=false", "reads=log", "snapshot-chunk=1000"));
    all.add("snapshot-entries=" + snapshotEntries);
    all.addAll(options);
    return all;
  }

  /// Performs an ordinary run, which must find no problem. Returns the number of successful
  /// operations.
  long serve(Load load) {
    List<SimNode> nodes = new ArrayList<>();
    Trial trial;
    try {
      trial = Trial.observed(experiment(load), simulation -> nodes.addAll(simulation.nodes()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (trial.conclusion().status() != Status.VALID
        && trial.conclusion().status() != Status.VACUOUS) {
      throw new LabFailure(trial.conclusion().reasons().getFirst());
    }
    if (load.snapshotEntries() > 0) {
      nodes.forEach(node -> requireCompacted(node, MAX_INTERVALS * load.snapshotEntries()));
    }
    return trial.history().operations().stream().filter(Operation::isOk).count();
  }

  private Experiment experiment(Load load) {
    String faults = load.faults();
    if (load.network() != Network.RELIABLE) {
      faults +=
          (faults.isEmpty() ? "" : ",")
              + "unreliable:target=all,drop=10%,delay=0ms..26ms,interval=1ms,duration=12s";
    }
    return new Experiment(
        test.name(),
        seed,
        new Experiment.ClusterPlan(
            "labrys-raft",
            Deployment.SIMULATION,
            test.servers(),
            raftOptions(load.snapshotEntries())),
        new Experiment.Load(
            load.workload(),
            load.clients(),
            CALLS_PER_SECOND,
            LOAD,
            TIMEOUT,
            Client.Routing.OWN_NODE),
        new Experiment.NemesisPlan(Faults.select(faults, Duration.ZERO), TIMEOUT));
  }

  /// Requires that a running node has a snapshot, followed by at most `maxEntries` entries.
  static void requireCompacted(SimNode node, long maxEntries) {
    NodeStatus.Log log = node.status().orElseThrow().log();
    if (log.snapshot() == 0 || log.last() - log.snapshot() > maxEntries) {
      throw new LabFailure(
          "the log of n%d ends at entry %d, but its snapshot at entry %d"
              .formatted(node.number(), log.last(), log.snapshot()));
    }
  }
}
