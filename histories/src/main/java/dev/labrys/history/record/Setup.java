package dev.labrys.history.record;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What the checks must know about how a run was configured.
///
/// @param nodes the names of the initial members, in the order of their numbers
/// @param checks the checker of each model; the first model is that of unlabeled operations
/// @param recoveryNanos the time within which the cluster must recover from a fault
/// @param electionNanos the maximum election timeout of the system
/// @param requestedFaults each requested fault or group of faults, with the kinds that it may be
///   recorded as
/// @param toleratesPowerLoss whether the system claims to survive the loss of unsynced writes
/// @param promises what the system tolerates beyond what every Raft must
/// @param hasExternalRestarts whether a supervisor decides when a halted node runs again
public record Setup(
    List<String> nodes,
    List<ModelCheck> checks,
    List<Guarantee> guarantees,
    long recoveryNanos,
    long electionNanos,
    FaultSource faultSource,
    Map<String, List<String>> requestedFaults,
    boolean toleratesPowerLoss,
    List<Tolerance> promises,
    boolean hasExternalRestarts) {
  public Setup {
    nodes = List.copyOf(nodes);
    checks = List.copyOf(checks);
    guarantees = List.copyOf(guarantees);
    promises = promises.stream().distinct().sorted().toList();
    requestedFaults = Collections.unmodifiableMap(new TreeMap<>(requestedFaults));
    if (nodes.isEmpty() || checks.isEmpty() || recoveryNanos <= 0 || electionNanos <= 0) {
      throw new IllegalArgumentException("a run needs nodes, checks and positive timeouts");
    }
  }

  public boolean has(Guarantee guarantee) {
    return guarantees.contains(guarantee);
  }

  public boolean promises(Tolerance tolerance) {
    return promises.contains(tolerance);
  }

  /// The name of a model, and of the checker for its operations.
  public record ModelCheck(String model, String checker) {
    /// The checker of a model that has its own guarantees instead of linearizability.
    public static final String GUARANTEES = "guarantees";

    public boolean hasModel() {
      return !checker.equals(GUARANTEES);
    }
  }

  /// Who chooses the faults of a run.
  public enum FaultSource {
    NONE,
    NEMESIS,
    /// The plan is about followers: none of its faults is meant to cause an election.
    NEMESIS_SPARING_LEADER
  }
}
