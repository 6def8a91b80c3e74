package dev.labrys.workload;

import dev.labrys.checker.isolation.Level;
import dev.labrys.checker.run.review.Check;
import dev.labrys.checker.run.review.ConsistencyLevelCheck;
import dev.labrys.checker.run.review.LinearizableModelCheck;
import dev.labrys.cluster.Action;
import dev.labrys.cluster.SupportedOperations;
import dev.labrys.history.Value;
import dev.labrys.history.record.Setup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The load of one run: a workload with its options, or a mixture of several.
///
/// @param parts the workloads, each with its own model
/// @param load the endless actions of the clients
/// @param level what the system promises; empty for linearizability
public record WorkloadPlan(
    String name, String summary, List<Workload> parts, Generator load, Optional<Level> level) {
  public WorkloadPlan {
    parts = List.copyOf(parts);
  }

  public WorkloadPlan(String name, String summary, List<Workload> parts, Generator load) {
    this(name, summary, parts, load, Optional.empty());
  }

  public static WorkloadPlan of(Workload workload, WorkloadOptions options) {
    return new WorkloadPlan(
        workload.name(), workload.summary(), List.of(workload), workload.generator(options));
  }

  /// Returns the models of its actions.
  public List<String> models() {
    return parts.stream().map(Workload::model).toList();
  }

  public boolean hasSeveralModels() {
    return parts.size() > 1;
  }

  /// Returns the check of each model.
  public Map<String, Check> checks() {
    return parts.stream().collect(Collectors.toMap(Workload::model, this::checkOf));
  }

  /// Returns the check of one of the parts.
  public Check checkOf(Workload part) {
    return level.map(promised -> part.checkAt(promised).orElseThrow()).orElseGet(part::check);
  }

  /// Returns this plan for a system that promises a level at which all parts can be checked.
  public WorkloadPlan at(Optional<Level> promised) {
    return new WorkloadPlan(name, summary, parts, load, promised);
  }

  /// Returns a plan with the same load that also checks the models of `other`.
  public WorkloadPlan checking(WorkloadPlan other) {
    List<Workload> all = new ArrayList<>(parts);
    other.parts.stream().filter(part -> !models().contains(part.model())).forEach(all::add);
    return new WorkloadPlan(name, summary, all, load, level);
  }

  /// Returns the checks as the record of a run names them.
  public List<Setup.ModelCheck> recordedChecks() {
    return parts.stream()
        .map(part ->
            new Setup.ModelCheck(
                part.model(),
                switch (checkOf(part)) {
                  case LinearizableModelCheck linearizable -> linearizable.checker();
                  case ConsistencyLevelCheck(Level promised) -> promised.toString();
                  default -> Setup.ModelCheck.GUARANTEES;
                }))
        .toList();
  }

  /// Returns the emulation of each model that a system with these operations does not offer itself.
  public Map<String, Emulation> emulations(SupportedOperations operations) {
    Map<String, Emulation> emulations = new HashMap<>();
    parts.stream()
        .filter(part -> !operations.supports(part.model()))
        .forEach(part -> part.emulation().ifPresent(each -> emulations.put(part.model(), each)));
    return emulations;
  }

  /// See [Workload#nextFinalRead].
  public Optional<Action> nextFinalRead(Action read, Value output) {
    return parts.stream()
        .filter(part -> part.model().equals(read.model()))
        .findFirst()
        .flatMap(part -> part.nextFinalRead(read, output));
  }

  /// Returns this plan without the actions that affect the data of a cluster's other users.
  public WorkloadPlan confined() {
    return new WorkloadPlan(
        name,
        summary,
        parts,
        load.only(action -> parts.stream().noneMatch(part -> part.affectsOthers(action))),
        level);
  }
}
